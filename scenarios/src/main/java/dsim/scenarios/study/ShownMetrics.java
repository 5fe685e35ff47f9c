package dsim.scenarios.study;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.study.SweepReport.Point;
import java.util.List;
import java.util.stream.Stream;

/**
 * The metrics that a sweep shows. The time of a file's distribution is only the time of the slowest group, so the times
 * of the groups come before it, and replace it in the short answer.
 *
 * @param all the metrics of the whole report
 * @param brief the metrics of the short answer
 * @param leading the metrics that get the first charts, and a sentence about their trend
 */
record ShownMetrics(ImmutableList<String> all, ImmutableList<String> brief, ImmutableList<String> leading) {

    static final String DISTRIBUTION_TIME = "distribution.time";

    private static final int BRIEF_COLUMNS = 2;
    private static final int LEADING_MAX = 4;

    static ShownMetrics of(List<String> metrics, List<Point> points) {
        ImmutableList<String> leading =
                byGroup(metrics.get(0), points).limit(LEADING_MAX).collect(toImmutableList());
        return new ShownMetrics(
                metrics.stream()
                        .flatMap(metric -> Stream.concat(byGroup(metric, points), Stream.of(metric)))
                        .distinct()
                        .collect(toImmutableList()),
                metrics.stream()
                        .flatMap(metric -> byGroup(metric, points))
                        .distinct()
                        .limit(Math.max(BRIEF_COLUMNS, leading.size()))
                        .collect(toImmutableList()),
                leading);
    }

    /** The parts of a metric that has a part for each group; otherwise the metric itself. */
    private static Stream<String> byGroup(String metric, List<Point> points) {
        List<String> parts = points.stream()
                .flatMap(point -> point.values().keySet().stream())
                .filter(name -> metric.equals(DISTRIBUTION_TIME) && name.startsWith(metric + "."))
                .distinct()
                .toList();
        return parts.isEmpty() ? Stream.of(metric) : parts.stream();
    }
}
