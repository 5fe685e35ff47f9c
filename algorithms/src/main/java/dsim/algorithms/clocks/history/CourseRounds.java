package dsim.algorithms.clocks.history;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.Round.Difference;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rounds of the Berkeley lab's master. It keeps the largest round, and only counts the others.
public final class CourseRounds {
    /// For each master, the differences that its slaves have reported since its last round.
    private final Map<Address, Map<Address, Duration>> reported = new HashMap<>();

    /// For each slave of this run, the times of the rounds whose corrections are on their way, oldest first.
    private final Map<Address, Deque<Long>> underWay = new HashMap<>();

    private final Map<Address, Duration> applied = new HashMap<>();
    private final Map<Address, Integer> attendance = new TreeMap<>(TrueClocks.SCENARIO_ORDER);
    private final SlaveNames names = new SlaveNames();
    private Optional<Round> largest = Optional.empty();
    private boolean followsSmallerRound;
    private int count;
    private long lastNanos;

    /// The number of a master's rounds, the time of its last round, and the number of rounds in which each slave took
    /// part.
    public record Attendance(int rounds, long lastNanos, Map<Address, Integer> bySlave) {}

    /// Reads the next event, and returns the round that it ends, if any.
    public Optional<Round> follow(TraceEvent event) {
        names.on(event);
        Map<Address, Duration> reports = reported.get(event.node());
        if (event.subject() instanceof OffsetSeen seen) {
            reported.computeIfAbsent(event.node(), _ -> new HashMap<>()).put(seen.node(), seen.offset());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            reported.remove(event.node());
        } else if (event.kind() == TraceEvent.Kind.START) {
            underWay.put(event.node(), new ArrayDeque<>());
        } else if (reports != null && event.kind() == TraceEvent.Kind.DISCONNECT) {
            Address peer = event.peer(); // in a live trace, the host of a connection is its whole address
            reports.keySet()
                    .removeIf(slave -> slave.equals(peer) || slave.toString().equals(peer.host()));
        } else if (reports != null && event.subject() instanceof Corrected corrected) {
            return Optional.of(endRound(event, reports, corrected.by()));
        } else if (event.subject() instanceof Corrected corrected) {
            Long roundNanos = roundsTo(event.node()).poll();
            if (roundNanos != null && roundNanos == largest.orElseThrow().atNanos()) {
                applied.put(event.node(), corrected.by());
            }
        }
        return Optional.empty();
    }

    private Round endRound(TraceEvent event, Map<Address, Duration> reports, Duration average) {
        List<Difference> slaves = new ArrayList<>();
        reports.forEach((connection, ahead) -> slaves.add(new Difference(names.of(connection), ahead)));
        reports.clear();
        for (Difference slave : slaves) {
            roundsTo(slave.clock()).add(event.timeNanos());
            attendance.merge(slave.clock(), 1, Integer::sum);
        }
        count++;
        lastNanos = event.timeNanos();
        Round round = Round.of(event, slaves, average);
        if (largest.isEmpty()
                || round.differences().size() > largest.get().differences().size()) {
            followsSmallerRound = largest.isPresent();
            largest = Optional.of(round);
            applied.clear();
            applied.put(event.node(), average);
        }
        return round;
    }

    private Deque<Long> roundsTo(Address slave) {
        return underWay.getOrDefault(slave, new ArrayDeque<>());
    }

    public SlaveNames names() {
        return names;
    }

    /// The first of the rounds in which the most slaves took part.
    public Optional<Round> largest() {
        return largest;
    }

    /// Whether another round came before the [#largest].
    public boolean followsSmallerRound() {
        return followsSmallerRound;
    }

    /// The correction that a clock has made because of the [#largest] round.
    public Optional<Duration> applied(Address clock) {
        return Optional.ofNullable(applied.get(clock));
    }

    /// Empty if there was no round, or if there are several masters.
    public Optional<Attendance> attendance() {
        return count == 0 || reported.size() > 1
                ? Optional.empty()
                : Optional.of(new Attendance(count, lastNanos, attendance));
    }
}
