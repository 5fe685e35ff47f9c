package dsim.algorithms.clocks;

import dsim.actor.Address;
import dsim.algorithms.clocks.ClockObservation.Corrected;
import dsim.algorithms.clocks.ClockObservation.OffsetSeen;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows how the lab's master has computed one round: the first of the rounds in which the most slaves took part. */
final class BerkeleyWorking implements TraceSink {

    /** For each master, the differences that its slaves have reported since its last round. */
    private final Map<Address, Map<Address, Duration>> reported = new HashMap<>();

    private final List<Map.Entry<Address, Duration>> differences = new ArrayList<>();
    private final SlaveNames names = new SlaveNames();
    private Duration average = Duration.ZERO;
    private long atNanos;
    private boolean followsSmallerRound;

    @Override
    public void on(TraceEvent event) {
        names.on(event);
        Map<Address, Duration> round = reported.get(event.node());
        if (event.subject() instanceof OffsetSeen seen) {
            reported.computeIfAbsent(event.node(), master -> new HashMap<>()).put(seen.node(), seen.offset());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            reported.remove(event.node());
        } else if (round != null && event.kind() == TraceEvent.Kind.DISCONNECT) {
            Address peer = event.peer(); // in a live trace, the host of a connection is its whole address
            round.keySet()
                    .removeIf(slave -> slave.equals(peer) || slave.toString().equals(peer.host()));
        } else if (round != null && event.subject() instanceof Corrected corrected) {
            if (round.size() + 1 > differences.size()) {
                followsSmallerRound = hasRound();
                differences.clear();
                differences.add(Map.entry(event.node(), Duration.ZERO));
                round.entrySet().stream()
                        .map(report -> Map.entry(names.of(report.getKey()), report.getValue()))
                        .sorted(Comparator.comparing(Map.Entry::getKey, TrueClocks.SCENARIO_ORDER))
                        .forEach(differences::add);
                average = corrected.by();
                atNanos = event.timeNanos();
            }
            round.clear();
        }
    }

    boolean hasRound() {
        return !differences.isEmpty();
    }

    /** A row for each clock of the round, the master's first. */
    Table.Columns<Map.Entry<Address, Duration>> columns() {
        return Table.of("round", hasRound() ? "One round of the master" : "", differences)
                .words("clock", "clock", row -> row.getKey().name())
                .numbers("difference", "", row -> LiveClock.seconds(row.getValue()))
                .numbers("correction", "", row -> LiveClock.seconds(average.minus(row.getValue())))
                .numbers(
                        "",
                        "difference to master",
                        row -> ClockText.signed(row.getValue().toNanos()))
                .numbers(
                        "",
                        "correction",
                        row -> ClockText.signed(average.minus(row.getValue()).toNanos()));
    }

    /** Empty if there was no round. */
    String averageInWords() {
        return hasRound()
                ? "In the round at " + Numbers.seconds(atNanos / 1e9) + ", the average of the " + differences.size()
                        + " differences is " + ClockText.signed(average.toNanos())
                        + ". Each correction is this average minus the clock's difference."
                        + (followsSmallerRound
                                ? " An earlier round with fewer slaves had already moved the clocks."
                                : "")
                : "";
    }
}
