package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithms.clocks.history.Round.Difference;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The estimates of other clocks from which the nodes compute their corrections.
public final class Estimates {
    /// An estimate, and how long its reply has really travelled. A live run does not know that time.
    public record Exchange(Estimated estimate, Optional<Long> replyNanos, boolean isLive) {
        public long tripNanos() {
            return estimate.roundTrip().toNanos();
        }

        /// The estimated time: T + RTT/2, with an allowance for drift.
        public Instant result() {
            return estimate.own().plus(estimate.offset());
        }

        /// The time that the client adds to T.
        public long addedNanos() {
            return Duration.between(estimate.serverClock(), result()).toNanos();
        }
    }

    private final TrueClocks clocks;

    /// The exchanges of each node's present synchronization.
    private final ListMultimap<Address, Exchange> pending = LinkedListMultimap.create();

    private final Map<Address, Exchange> firstUsed = new TreeMap<>(TrueClocks.SCENARIO_ORDER);
    private final Map<Address, Long> latestNanos = new TreeMap<>(TrueClocks.SCENARIO_ORDER);
    private List<Exchange> used = List.of();

    Estimates(TrueClocks clocks) {
        this.clocks = clocks;
    }

    void on(TraceEvent event) {
        Address node = event.node();
        if (event.subject() instanceof Estimated estimate) {
            Optional<Long> replyNanos = clocks.offsetNanos(estimate.server())
                    .map(offset -> TraceEvent.EPOCH.plusNanos(event.timeNanos() + offset))
                    .map(now -> Duration.between(estimate.serverClock(), now).toNanos());
            pending.put(
                    node,
                    new Exchange(estimate, replyNanos, clocks.offsetNanos(node).isEmpty()));
            latestNanos.put(node, event.timeNanos());
        } else if (event.subject() instanceof Corrected) {
            used = pending.removeAll(node);
            fastestUsed().ifPresent(fastest -> firstUsed.putIfAbsent(node, fastest));
        } else if (event.subject() instanceof NoEstimate
                || event.subject() instanceof GaveWay
                || event.kind() == TraceEvent.Kind.CRASH) {
            pending.removeAll(node);
        }
    }

    /// The number of exchanges that led to the run's latest correction.
    public int usedCount() {
        return used.size();
    }

    /// The fastest exchange that led to the run's latest correction. Cristian's client follows it.
    public Optional<Exchange> fastestUsed() {
        return used.stream().min(Comparator.comparingLong(Exchange::tripNanos));
    }

    /// The differences that led to the run's latest correction. A Berkeley master counts the last answer of each node.
    List<Difference> usedDifferences() {
        Map<Address, Difference> byClock = new LinkedHashMap<>();
        for (Exchange each : used) {
            Address clock = each.estimate().server();
            byClock.put(clock, new Difference(clock, each.estimate().offset()));
        }
        return ImmutableList.copyOf(byClock.values());
    }

    /// The fastest exchange that led to each node's first correction.
    public Map<Address, Exchange> firstUsed() {
        return Collections.unmodifiableMap(firstUsed);
    }

    /// The time of each node's latest estimate.
    public Map<Address, Long> latestNanos() {
        return Collections.unmodifiableMap(latestNanos);
    }
}
