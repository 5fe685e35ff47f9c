package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockAverage;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// One round of Berkeley's algorithm.
///
/// @param differences the master first, then the other clocks in the order of the scenario
public record Round(long atNanos, ImmutableList<Difference> differences, Duration average) {
    /// How far a clock is ahead of the master's clock, as the master has measured it.
    public record Difference(Address clock, Duration ahead) {}

    /// The round that ends when its master corrects its own clock by the average.
    static Round of(TraceEvent correction, List<Difference> others, Duration average) {
        ImmutableList.Builder<Difference> all = ImmutableList.builder();
        all.add(new Difference(correction.node(), Duration.ZERO));
        others.stream()
                .sorted(Comparator.comparing(Difference::clock, TrueClocks.SCENARIO_ORDER))
                .forEach(all::add);
        return new Round(correction.timeNanos(), all.build(), average);
    }

    public Address master() {
        return differences.getFirst().clock();
    }

    public Duration correction(Difference difference) {
        return average.minus(difference.ahead());
    }

    /// The differences that a master leaves out if it only averages clocks within `gamma` of each other.
    public List<Difference> outliers(Duration gamma) {
        List<Duration> all = differences.stream().map(Difference::ahead).toList();
        Set<Duration> included = new HashSet<>(ClockAverage.included(all, gamma));
        return differences.stream()
                .filter(each -> !included.contains(each.ahead()))
                .toList();
    }
}
