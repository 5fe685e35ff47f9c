package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.network.DropReason;
import dsim.trace.MessageTypes;
import dsim.trace.Routine;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Names the messages behind a false alarm: the probe or answer that the node has missed, and a loss between the old
/// leader and its rival. A message counts only if the run shows its loss or its late arrival.
final class MissedMessages {
    /// One probe with its answer.
    private static final class Exchange {
        private final Address prober;
        private final Address leader;

        /// The name of the probe, or of its answer once that is sent.
        private String message;

        private boolean isGivenUp;
        private Optional<String> cause = Optional.empty();
        private String sequel = "";

        Exchange(TraceEvent probe) {
            this.prober = probe.node();
            this.leader = probe.peer();
            this.message = nameOf(probe);
        }
    }

    private record Moment(Address node, long nanos) {}

    private final Map<Address, Exchange> latest = new HashMap<>();
    private final Map<Long, Exchange> underWay = new HashMap<>();
    private final Map<Moment, Exchange> alarms = new HashMap<>();

    /// The alarm since which no node has become leader, and the messages lost since then, by sender and receiver.
    private Optional<Exchange> open = Optional.empty();

    private final Map<List<Address>, String> losses = new HashMap<>();

    /// The latest delivery, and its exchange if the message was a probe. A reaction to a message is no probe.
    private Optional<Moment> delivery = Optional.empty();

    private Optional<Exchange> answering = Optional.empty();

    void on(TraceEvent event) {
        if (event.kind() == Kind.SEND && isRoutine(event)) {
            onSend(event);
        } else if (event.kind() == Kind.DELIVER) {
            Optional<Exchange> arrived = Optional.ofNullable(underWay.remove(event.message()));
            arrived.filter(each -> each.isGivenUp)
                    .ifPresent(each -> each.cause = Optional.of(each.message + " came too late"));
            answering = arrived.filter(each -> !each.isGivenUp && each.leader.equals(event.node()));
            delivery = Optional.of(new Moment(event.node(), event.timeNanos()));
        } else if (event.kind() == Kind.DROP) {
            Optional.ofNullable(underWay.remove(event.message()))
                    .ifPresent(each -> each.cause = Optional.of(each.message + " was lost"));
            if (open.isPresent() && !isRoutine(event) && !event.reason().equals(DropReason.DOWN.toString())) {
                losses.put(ImmutableList.of(event.node(), event.peer()), nameOf(event));
            }
        } else if (event.subject() instanceof LeaderLost) {
            Optional.ofNullable(latest.remove(event.node())).ifPresent(missed -> onAlarm(event, missed));
        } else if (event.subject() instanceof BecameLeader) {
            open.ifPresent(alarm -> onWinner(alarm, event.node()));
        }
    }

    private void onSend(TraceEvent event) {
        if (!delivery.equals(Optional.of(new Moment(event.node(), event.timeNanos())))) {
            Exchange probe = new Exchange(event);
            latest.put(event.node(), probe);
            underWay.put(event.message(), probe);
        } else if (answering.isPresent() && answering.get().prober.equals(event.peer())) {
            answering.get().message = nameOf(event);
            underWay.put(event.message(), answering.get());
        }
    }

    private void onAlarm(TraceEvent event, Exchange missed) {
        missed.isGivenUp = true;
        alarms.put(new Moment(event.node(), event.timeNanos()), missed);
        open = open.or(() -> Optional.of(missed));
    }

    private void onWinner(Exchange alarm, Address winner) {
        alarm.sequel = Optional.ofNullable(losses.get(ImmutableList.of(winner, alarm.leader)))
                .or(() -> Optional.ofNullable(losses.get(ImmutableList.of(alarm.leader, winner))))
                .map(message -> " Then " + message + " is lost, and " + winner.host() + " takes the lead.")
                .orElse("");
        open = Optional.empty();
        losses.clear();
    }

    private static boolean isRoutine(TraceEvent event) {
        return MessageTypes.contentOf(event.subject()) instanceof Routine;
    }

    private static String nameOf(TraceEvent sent) {
        return sent.node().host() + "'s " + MessageTypes.nameOf(sent.subject()) + " to "
                + sent.peer().host();
    }

    /// A clause such as `p6's ProbeAnswer to p3 was lost`; empty if the run does not show the cause.
    Optional<String> causeOfAlarm(Address node, long nanos) {
        return Optional.ofNullable(alarms.get(new Moment(node, nanos))).flatMap(alarm -> alarm.cause);
    }

    /// A sentence, after a space, if a rival has won after it has lost touch with the old leader. Else it is empty.
    String sequelOfAlarm(Address node, long nanos) {
        return Optional.ofNullable(alarms.get(new Moment(node, nanos)))
                .map(alarm -> alarm.sequel)
                .orElse("");
    }
}
