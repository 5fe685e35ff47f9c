package dsim.scenarios.run.trail;

import dsim.actor.Address;
import dsim.sim.socket.ConnectionSink.Incident;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A possible row of a trail. A message is a single step: its arrival, or its sending if it had not arrived when the
/// check failed. [StepsToFailure] fills in what it learns about a step from other events.
final class Step {

    static final Comparator<Step> IN_ORDER =
            Comparator.comparingLong(Step::atNanos).thenComparingLong(step -> step.index);

    final TraceEvent event;

    /// The position of the event in the run.
    final long index;

    /// The sending of a message that has arrived, or the step with which the trouble of a connection began; otherwise
    /// this step.
    Step origin = this;

    /// The event that ended this step: the loss of a message, the restart after a crash, or the end of another fault.
    Optional<TraceEvent> end = Optional.empty();

    boolean isLate;
    boolean isDuplicate;

    /// How many equal messages followed on the same link, with the same fate.
    int repetitions;

    boolean isRepetition;

    /// How many of the repetitions followed before the next fault began or ended.
    int repetitionsInPhase;

    /// How often a fault had begun or ended before this message. Messages of different phases never share a row.
    int phase;

    /// Whether this message is only the first part of a write that TCP has split.
    boolean isFirstPart;

    /// The second part, if this message is a whole write that TCP has split.
    Optional<Payload> rest = Optional.empty();

    Step(TraceEvent event, long index) {
        this.event = event;
        this.index = index;
    }

    /// This step of the second part of a write, with the whole write as its message.
    Step asRestOf(Payload write) {
        Step whole = new Step(
                new TraceEvent()
                        .set(
                                event.kind(),
                                atNanos(),
                                node(),
                                event.peer(),
                                write,
                                event.message(),
                                event.bytes(),
                                event.reason()),
                index);
        whole.rest = Optional.of((Payload) subject());
        return whole;
    }

    long atNanos() {
        return event.timeNanos();
    }

    Address node() {
        return event.node();
    }

    Object subject() {
        return event.subject();
    }

    boolean is(Kind kind) {
        return event.kind() == kind;
    }

    boolean isBefore(Step other) {
        return IN_ORDER.compare(this, other) < 0;
    }

    /// Whether both steps happen at the same node and instant.
    boolean coincidesWith(Step other) {
        return atNanos() == other.atNanos() && node().equals(other.node());
    }

    boolean isMessage() {
        return is(Kind.SEND) || is(Kind.DELIVER);
    }

    boolean isLost() {
        return is(Kind.SEND) && end.isPresent();
    }

    /// Whether this is a message that did not simply arrive once and in the usual time.
    boolean isDisturbed() {
        return isLost() || isLate || isDuplicate;
    }

    /// Whether a node reacts to this step.
    boolean isInput() {
        return is(Kind.DELIVER)
                || is(Kind.TIMER)
                || is(Kind.ACTION)
                || (is(Kind.DISCONNECT) && subject() != Incident.UNANSWERED)
                || is(Kind.START);
    }

    Address sender() {
        return is(Kind.DELIVER) ? event.peer() : node();
    }

    Address receiver() {
        return is(Kind.SEND) ? event.peer() : node();
    }

    String type() {
        return MessageTypes.nameOf(subject());
    }

    /// A key that is equal for messages of one type on one link, if all or none of them have arrived.
    List<Object> channel() {
        return List.of(sender(), receiver(), type(), event.kind());
    }
}
