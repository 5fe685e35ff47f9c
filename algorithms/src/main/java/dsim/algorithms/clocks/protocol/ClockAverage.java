package dsim.algorithms.clocks.protocol;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.Collection;

/// The average of Berkeley's algorithm.
public final class ClockAverage {

    private ClockAverage() {}

    /// Returns the average of the largest group of clocks that are at most `gamma` apart. If two groups have the same
    /// size, the group with the earlier clocks counts.
    ///
    /// @param offsets how far each clock is ahead of the master's; at least one
    static Duration of(Collection<Duration> offsets, Duration gamma) {
        return mean(included(offsets, gamma));
    }

    /// The offsets that count for the average, in ascending order.
    public static ImmutableList<Duration> included(Collection<Duration> offsets, Duration gamma) {
        ImmutableList<Duration> sorted = ImmutableList.sortedCopyOf(offsets);
        ImmutableList<Duration> largest = ImmutableList.of();
        int end = 0;
        for (int start = 0; start < sorted.size(); start++) {
            while (end < sorted.size()
                    && sorted.get(end).minus(sorted.get(start)).compareTo(gamma) <= 0) {
                end++;
            }
            if (end - start > largest.size()) {
                largest = sorted.subList(start, end);
            }
        }
        return largest;
    }

    static Duration mean(Collection<Duration> offsets) {
        return offsets.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(offsets.size());
    }
}
