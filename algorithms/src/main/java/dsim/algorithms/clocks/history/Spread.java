package dsim.algorithms.clocks.history;

import dsim.actor.Address;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// How far apart some clocks are by their latest readings, and how far apart they have been at most.
final class Spread {

    private final Map<Address, Long> offsets = new HashMap<>();

    /// The number of clocks with each offset.
    private final NavigableMap<Long, Integer> counts = new TreeMap<>();

    private long largestNanos;

    void put(Address clock, long offsetNanos) {
        remove(clock);
        offsets.put(clock, offsetNanos);
        counts.merge(offsetNanos, 1, Integer::sum);
        largestNanos = Math.max(largestNanos, nanos());
    }

    void remove(Address clock) {
        Long last = offsets.remove(clock);
        if (last != null) {
            counts.computeIfPresent(last, (_, clocks) -> clocks > 1 ? clocks - 1 : null);
        }
    }

    long nanos() {
        return counts.isEmpty() ? 0 : counts.lastKey() - counts.firstKey();
    }

    long largestNanos() {
        return largestNanos;
    }

    Spread copy() {
        Spread copy = new Spread();
        copy.offsets.putAll(offsets);
        copy.counts.putAll(counts);
        copy.largestNanos = largestNanos;
        return copy;
    }
}
