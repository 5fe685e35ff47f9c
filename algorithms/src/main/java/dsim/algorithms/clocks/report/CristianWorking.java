package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Shows how each client has computed its first correction. */
final class CristianWorking implements TraceSink {

    /** The estimate with the shortest round trip among each client's present attempts. */
    private final Map<Address, Estimated> best = new HashMap<>();

    private final Map<Address, Estimated> used = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    private boolean hasLaterCorrections;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Estimated estimate) {
            best.merge(
                    event.node(),
                    estimate,
                    (kept, later) -> later.roundTrip().compareTo(kept.roundTrip()) < 0 ? later : kept);
        } else if (event.subject() instanceof Corrected) {
            Optional.ofNullable(best.remove(event.node()))
                    .ifPresent(estimate -> hasLaterCorrections |= used.putIfAbsent(event.node(), estimate) != null);
        } else if (event.subject() instanceof NoEstimate || event.kind() == TraceEvent.Kind.CRASH) {
            best.remove(event.node());
        }
    }

    /** Whether a clock was corrected again, so that its row does not explain its final error. */
    boolean hasLaterCorrections() {
        return hasLaterCorrections;
    }

    /** A row for each corrected client. The caller adds what it knows about the error. */
    Table.Columns<Map.Entry<Address, Estimated>> columns() {
        return Table.of(
                        "estimates",
                        used.isEmpty() ? "" : "The estimates with the shortest round trip",
                        used.entrySet())
                .words("clock", "clock", row -> row.getKey().host())
                .words(
                        "serverTime",
                        "server's time T",
                        row -> ClockText.timeOfDay(row.getValue().serverClock()))
                .numbers(
                        "roundTrip",
                        "",
                        row -> ClockTables.seconds(row.getValue().roundTrip()))
                .numbers(
                        "",
                        "round trip",
                        row -> ClockText.span(row.getValue().roundTrip().toNanos()))
                .numbers(
                        "",
                        "RTT/2",
                        row -> ClockText.span(row.getValue().roundTrip().toNanos() / 2))
                .words(
                        "estimate",
                        "T + RTT/2",
                        row -> ClockText.timeOfDay(
                                row.getValue().own().plus(row.getValue().offset())));
    }
}
