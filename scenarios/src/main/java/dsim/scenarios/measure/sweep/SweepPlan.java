package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.reports.stats.StopRule;
import dsim.scenarios.run.seeds.SeedList;
import java.util.Optional;
import java.util.stream.IntStream;

/// The runs of a sweep: each point of a grid with each seed.
///
/// @param points the points of the grid, at least one; the last path varies fastest
/// @param seeds the seeds at each point; with a target, a point may need only some of them
/// @param target the optional stopping rule
public record SweepPlan(ImmutableList<SweepPoint> points, SeedList seeds, Optional<Target> target) {

    /// Stops the runs of a point when the mean of a metric is precise enough.
    ///
    /// @param metric the name of the metric, as in [dsim.scenarios.run.seeds.RunSummary#metrics]
    /// @param rule the required precision
    public record Target(String metric, StopRule rule) {}

    /// Checks that there is at least one point.
    public SweepPlan {
        if (points.isEmpty()) {
            throw new IllegalArgumentException("a sweep needs at least one point");
        }
    }

    /// All combinations of the values, the last path varying fastest.
    public static ImmutableList<ImmutableMap<String, String>> grid(ImmutableMap<String, ImmutableList<String>> vary) {
        ImmutableList<String> paths = vary.keySet().asList();
        return Lists.cartesianProduct(vary.values().asList()).stream()
                .map(values -> IntStream.range(0, paths.size())
                        .boxed()
                        .collect(ImmutableMap.toImmutableMap(paths::get, values::get)))
                .collect(ImmutableList.toImmutableList());
    }

    /// The number of runs; with a target, the maximum.
    public long runs() {
        return points.size() * seeds.size();
    }
}
