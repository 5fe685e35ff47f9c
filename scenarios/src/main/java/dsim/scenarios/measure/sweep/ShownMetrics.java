package dsim.scenarios.measure.sweep;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.measure.sweep.SweepReport.Point;
import dsim.scenarios.run.seeds.RunSummary;
import java.util.List;
import java.util.stream.Stream;

/// The metrics that a sweep shows. The time of a file's distribution is only the time of the slowest group, so the
/// times of the groups take its place, and it comes last. A tally, such as `messages.by-type`, is followed by a column
/// for each of its parts.
///
/// @param all the metrics of the whole report
/// @param brief the metrics of the short answer
/// @param leading the metrics that get the first charts, and a sentence about their trend
record ShownMetrics(ImmutableList<String> all, ImmutableList<String> brief, ImmutableList<String> leading) {

    static final String DISTRIBUTION_TIME = "distribution.time";

    private static final int BRIEF_COLUMNS = 2;
    private static final int LEADING_MAX = 4;

    static ShownMetrics of(List<String> metrics, List<Point> points) {
        ImmutableList<String> leading =
                byGroup(metrics.getFirst(), points).limit(LEADING_MAX).collect(toImmutableList());
        ImmutableList<String> all = Stream.concat(
                        metrics.stream().flatMap(metric -> byGroup(metric, points)), metrics.stream())
                .distinct()
                .collect(toImmutableList());
        int columns = Math.min(all.size(), Math.max(BRIEF_COLUMNS, leading.size()));
        return new ShownMetrics(withTallies(all, points), withTallies(all.subList(0, columns), points), leading);
    }

    private static ImmutableList<String> withTallies(List<String> metrics, List<Point> points) {
        return metrics.stream()
                .flatMap(metric -> Stream.concat(
                        Stream.of(metric),
                        RunSummary.isTally(metric)
                                ? parts(metric, points).stream().sorted()
                                : Stream.empty()))
                .distinct()
                .collect(toImmutableList());
    }

    /// The parts of a metric that has a part for each group; otherwise the metric itself.
    private static Stream<String> byGroup(String metric, List<Point> points) {
        List<String> parts = metric.equals(DISTRIBUTION_TIME) ? parts(metric, points) : List.of();
        return parts.isEmpty() ? Stream.of(metric) : parts.stream();
    }

    private static List<String> parts(String metric, List<Point> points) {
        return points.stream()
                .flatMap(point -> point.values().keySet().stream())
                .filter(name -> name.startsWith(metric + "."))
                .distinct()
                .toList();
    }
}
