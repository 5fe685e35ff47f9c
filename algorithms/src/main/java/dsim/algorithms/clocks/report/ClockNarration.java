package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithm.Sentences;
import dsim.algorithms.clocks.history.ClockHistory;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.Estimates.Exchange;
import dsim.algorithms.clocks.history.SlaveNames;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Discarded;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterDisconnected;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterLost;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.algorithms.clocks.protocol.ClockObservation.ServerChanged;
import dsim.algorithms.clocks.protocol.ClockObservation.Suspicion;
import dsim.algorithms.clocks.protocol.ClockObservation.TurnedAway;
import dsim.algorithms.clocks.protocol.CristianClient;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Describes a run in sentences.
public final class ClockNarration {

    public static final Sentences SENTENCES = new Sentences()
            .on(
                    Estimated.class,
                    (node, estimated) -> node + " estimates that "
                            + estimated.server().name() + " is "
                            + ahead(estimated.offset()) + ", ± " + ClockText.seconds(estimated.bound())
                            + " s (round trip "
                            + ClockText.seconds(estimated.roundTrip()) + " s)")
            .on(Corrected.class, (node, corrected) -> node + " corrects its clock by " + signed(corrected.by()) + " s")
            .on(
                    Discarded.class,
                    (node, discarded) ->
                            node + " discards the clock of " + discarded.from().name() + ": " + discarded.reason())
            .on(NoEstimate.class, (node, none) -> node + " has no estimate: " + none.reason())
            .on(
                    ServerChanged.class,
                    (node, change) -> node + " gets no time from " + change.failed() + ", and asks " + change.next())
            .on(TurnedAway.class, (node, away) -> node + " stops asking: " + away.reason())
            .on(OffsetSeen.class, (node, seen) -> sees(node, seen.node(), seen.offset()))
            .on(Suspicion.class, (node, suspicion) -> node + " suspects that " + suspicion.inWords())
            .on(BecameMaster.class, (node, _) -> node + " is the master")
            .on(GaveWay.class, (node, _) -> node + " is no longer the master")
            .on(
                    MasterDisconnected.class,
                    (node, lost) ->
                            node + " has no master: " + lost.reason() + ". Programs of this protocol elect no other")
            .on(MasterLost.class, (node, _) -> node + " misses its master and becomes a candidate");

    private ClockNarration() {}

    /// The narration of the lab's master, which names its slaves by their nodes. Its own correction is the average of a
    /// round.
    public static Function<TraceEvent, Optional<String>> ofCourseMaster() {
        SlaveNames names = new SlaveNames();
        return event -> {
            names.on(event);
            if (event.subject() instanceof OffsetSeen seen) {
                return Optional.of(sees(event.node().host(), names.of(seen.node()), seen.offset()));
            }
            return SENTENCES
                    .apply(event)
                    .map(sentence ->
                            event.subject() instanceof Corrected ? sentence + ", the average difference" : sentence);
        };
    }

    /// The narration of Cristian's client. It is silent about the messages, because printing would lengthen a live
    /// round trip.
    public static Function<TraceEvent, Optional<String>> ofCristian() {
        ClockHistory history = new ClockHistory();
        Set<Address> connected = new HashSet<>();
        Set<Address> explained = new HashSet<>();
        return event -> {
            history.on(event);
            Optional<String> sentence = SENTENCES.apply(event);
            if (event.subject() == CristianClient.Timer.CONNECTED) {
                connected.add(event.node());
            } else if (event.subject() instanceof Estimated estimate) {
                long halfTrip = estimate.roundTrip().toNanos() / 2;
                return sentence.map(text -> text + ", from T + RTT/2 = "
                        + ClockText.timeOfDay(estimate.serverClock().plusNanos(halfTrip))
                        + (connected.contains(event.node()) && explained.add(event.node())
                                ? "; each bound includes the time for connecting"
                                : ""));
            } else if (event.subject() instanceof Corrected) {
                Optional<Exchange> used = history.estimates().fastestUsed();
                if (used.isPresent()) {
                    String time = ClockText.timeOfDay(used.get().estimate().serverClock());
                    return sentence.map(text -> text + ", using the fastest of its replies (T = " + time + ")");
                }
            }
            return sentence;
        };
    }

    private static String sees(String node, Address other, Duration offset) {
        return node + " sees that " + other.name() + " is " + ahead(offset);
    }

    private static String ahead(Duration offset) {
        return ClockText.difference(offset) + (offset.isNegative() ? " s behind" : " s ahead");
    }

    static String signed(Duration duration) {
        return (duration.isNegative() ? "−" : "+") + ClockText.difference(duration);
    }
}
