package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.SlaveNames;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Shows how the lab's master has computed one round: the first of the rounds in which the most slaves took part. */
public final class BerkeleyWorking implements TraceSink {

    /** For each master, the differences that its slaves have reported since its last round. */
    private final Map<Address, Map<Address, Duration>> reported = new HashMap<>();

    private final List<Map.Entry<Address, Duration>> differences = new ArrayList<>();

    /** For each slave of this run, the times of the rounds whose corrections are on their way, oldest first. */
    private final Map<Address, Deque<Long>> underWay = new HashMap<>();

    /** The corrections that the clocks have made because of the round that is shown. */
    private final Map<Address, Duration> applied = new HashMap<>();

    private final SlaveNames names = new SlaveNames();
    private Duration average = Duration.ZERO;
    private long atNanos;
    private boolean followsSmallerRound;
    private int rounds;
    private long lastRoundNanos;

    /** The number of rounds in which each slave has taken part. */
    private final Map<Address, Integer> attendance = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    @Override
    public void on(TraceEvent event) {
        names.on(event);
        Map<Address, Duration> round = reported.get(event.node());
        if (event.subject() instanceof OffsetSeen seen) {
            reported.computeIfAbsent(event.node(), master -> new HashMap<>()).put(seen.node(), seen.offset());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            reported.remove(event.node());
        } else if (event.kind() == TraceEvent.Kind.START) {
            underWay.put(event.node(), new ArrayDeque<>());
        } else if (round == null && event.subject() instanceof Corrected corrected) {
            Long roundNanos = roundsTo(event.node()).poll();
            if (roundNanos != null && roundNanos == atNanos) {
                applied.put(event.node(), corrected.by());
            }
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
                applied.clear();
                applied.put(event.node(), average);
            }
            round.keySet().forEach(slave -> roundsTo(names.of(slave)).add(event.timeNanos()));
            round.keySet().forEach(slave -> attendance.merge(names.of(slave), 1, Integer::sum));
            rounds++;
            lastRoundNanos = event.timeNanos();
            round.clear();
        }
    }

    private Deque<Long> roundsTo(Address slave) {
        return underWay.getOrDefault(slave, new ArrayDeque<>());
    }

    public boolean hasRound() {
        return !differences.isEmpty();
    }

    /** A row for each clock of the round, the master's first. */
    public Table.Columns<Map.Entry<Address, Duration>> columns() {
        return Table.of("round", hasRound() ? "One round of the master" : "", differences)
                .words("clock", "clock", row -> row.getKey().name())
                .numbers("difference", "", row -> ClockTables.seconds(row.getValue()))
                .numbers("correction", "", row -> ClockTables.seconds(average.minus(row.getValue())))
                .numbers(
                        "",
                        "difference to master",
                        row -> ClockText.signed(row.getValue().toNanos()))
                .numbers(
                        "",
                        "correction",
                        row -> ClockText.signed(average.minus(row.getValue()).toNanos()));
    }

    /**
     * The {@link #columns}, and how far each clock has really moved. A slave sets its clock to a time that has aged on its way, so it
     * does not move by the textbook's correction.
     *
     * @param fixed the nodes that never change their clocks
     */
    Table.Columns<Map.Entry<Address, Duration>> columnsWithMoves(Set<Address> fixed) {
        Function<Map.Entry<Address, Duration>, Optional<Duration>> move =
                row -> Optional.ofNullable(applied.get(row.getKey()))
                        .map(by -> fixed.contains(row.getKey()) ? Duration.ZERO : by);
        return columns()
                .numbers("moved", "", row -> move.apply(row).map(ClockTables::seconds))
                .numbers(
                        "",
                        "moved by",
                        row -> move.apply(row)
                                .map(by -> ClockText.signed(by.toNanos()))
                                .orElse("–"));
    }

    /** Empty if there was no round. */
    public String averageInWords() {
        return hasRound()
                ? "In the round at " + Numbers.seconds(atNanos / 1e9) + ", the average of the " + differences.size()
                        + " differences is " + ClockText.signed(average.toNanos())
                        + ". Each correction is this average minus the clock's difference."
                        + (followsSmallerRound
                                ? " An earlier round with fewer slaves had already moved the clocks."
                                : "")
                : "";
    }

    /** Counts the rounds, and names the slave that has missed the most. Empty if there was no round, or if there are several masters. */
    String attendanceInWords() {
        if (!hasRound() || reported.size() > 1) {
            return "";
        }
        List<Map.Entry<Address, Integer>> absent = attendance.entrySet().stream()
                .filter(slave -> slave.getValue() < rounds)
                .sorted(Map.Entry.comparingByValue())
                .toList();
        String held = "The master completes " + Numbers.counted(rounds, "round")
                + (rounds == 1 ? "" : ", the last at " + Numbers.seconds(lastRoundNanos / 1e9));
        if (absent.isEmpty()) {
            return held + ".";
        }
        return held + ", but " + (rounds - absent.get(0).getValue()) + " of them without "
                + absent.get(0).getKey().name()
                + (absent.size() == 1 ? "." : " (" + absent.size() + " slaves miss a round).");
    }
}
