package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.document.Section;
import dsim.document.Value;
import dsim.reports.stats.Interval;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Summary;
import dsim.scenarios.measure.sweep.SweepReport.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The deprecated JSON fields of a sweep. */
final class DeprecatedFields {

    private DeprecatedFields() {}

    /**
     * The fields.
     *
     * @param shown the metrics that get a bootstrap interval
     */
    static Section of(List<Point> points, List<String> shown) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "vary",
                        vary(points),
                        "points",
                        Lists.transform(points, point -> point(point, points.get(0), shown))))
                .asSection();
    }

    private static ImmutableMap<String, ?> vary(List<Point> points) {
        return Maps.toMap(
                points.get(0).point().values().keySet(),
                path -> points.stream()
                        .map(point -> point.point().values().get(path))
                        .distinct()
                        .toList());
    }

    private static ImmutableMap<String, ?> point(Point point, Point first, List<String> shown) {
        Map<String, Object> metrics = new LinkedHashMap<>();
        Map<String, Object> fromFirst = new LinkedHashMap<>();
        boolean isFirst = point.point().values().equals(first.point().values());
        point.values().forEach((metric, values) -> {
            Summary summary = Summary.of(values);
            metrics.put(metric, statistics(summary, point.mean(metric).orElseThrow(), shown.contains(metric)));
            if (!isFirst) {
                point.difference(metric, first)
                        .ifPresent(difference -> fromFirst.put(
                                metric,
                                statistics(
                                        difference,
                                        point.point().meanDifference(metric, difference, first.point()),
                                        false)));
            }
        });
        return ImmutableMap.of("values", point.point().values(), "metrics", metrics, "fromFirst", fromFirst);
    }

    private static ImmutableMap<String, ?> statistics(Summary summary, MeanInterval mean, boolean hasBootstrap) {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.builder();
        fields.put("n", summary.n())
                .put("mean", summary.mean())
                .put("min", summary.min())
                .put("median", summary.median())
                .put("max", summary.max());
        if (summary.n() > 1) {
            Optional<Interval> interval = mean.interval();
            fields.put("sd", summary.standardDeviation()).put("t95", ends(interval));
            if (hasBootstrap) {
                fields.put("bootstrap95", ends(interval.map(least -> SweepReport.bootstrap(summary, least))));
            }
        }
        return fields.buildOrThrow();
    }

    private static ImmutableList<Double> ends(Optional<Interval> found) {
        Interval interval = found.orElse(new Interval(Double.NaN, Double.NaN));
        return ImmutableList.of(interval.low(), interval.high());
    }
}
