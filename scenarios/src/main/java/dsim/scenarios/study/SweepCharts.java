package dsim.scenarios.study;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Series;
import dsim.reports.stats.Interval;
import dsim.reports.stats.MeanInterval;
import dsim.scenarios.study.SweepReport.Point;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The charts of a sweep: the mean of each metric against a varied number, or else the distribution of the metric. */
final class SweepCharts {

    /** The maximum number of lines in a chart. */
    private static final int LINES_MAX = 6;

    private static final Pattern QUANTITY = Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?)\\s*([A-Za-z%/]*)");

    private final List<Point> points;
    private final SweepLabels labels;

    SweepCharts(List<Point> points, SweepLabels labels) {
        this.points = points;
        this.labels = labels;
    }

    /** The chart of a metric, twice: labelled with keys for JSON, and with words for the page. Empty if there is too little to draw. */
    List<Chart> of(String metric, String unit) {
        SweepPoint first = points.get(0).point();
        String words = SweepLabels.metric(metric);
        String title = first.scenario().name() + ": " + words;
        Axis byKey = axis(metric, unit);
        Axis inWords = axis(words, unit);
        Optional<String> along =
                first.values().keySet().stream().filter(this::isQuantity).findFirst();
        if (along.isPresent()) {
            String path = along.get();
            String unitOfPath = unitOf(points.get(0), path).orElseThrow();
            String varied = labels.path(path);
            return List.of(
                    means(Chart.titled(metric, "", axis(path, unitOfPath), byKey), path, metric, SweepCharts::keys),
                    means(
                            Chart.titled("", title + " by " + varied, axis(varied, unitOfPath), inWords),
                            path,
                            metric,
                            labels::values));
        } else if (points.stream().anyMatch(point -> point.runs().size() > 2)) {
            Axis share = Axis.linear("share of runs").holding(0, 1);
            return List.of(
                    distribution(Chart.titled(metric, "", byKey, share), metric, SweepCharts::keys),
                    distribution(Chart.titled("", title, inWords, share), metric, labels::values));
        }
        return List.of();
    }

    private static Axis axis(String name, String unit) {
        return Axis.linear(unit.isEmpty() ? name : name + " [" + unit + "]");
    }

    private static String keys(Map<String, String> values) {
        return Joiner.on(", ").withKeyValueSeparator("=").join(values);
    }

    /** The number of a value with a unit, such as 30 for {@code 30%}. */
    private static double numberOf(Point point, String path) {
        Matcher quantity =
                QUANTITY.matcher(String.valueOf(point.point().values().get(path)));
        return quantity.matches() ? Double.parseDouble(quantity.group(1)) : Double.NaN;
    }

    /** Whether a path has at least two distinct values, all numbers of the same unit. */
    private boolean isQuantity(String path) {
        return points.stream().map(point -> unitOf(point, path)).distinct().count() == 1
                && unitOf(points.get(0), path).isPresent()
                && points.stream()
                                .mapToDouble(point -> numberOf(point, path))
                                .distinct()
                                .count()
                        > 1;
    }

    private static Optional<String> unitOf(Point point, String path) {
        Matcher quantity =
                QUANTITY.matcher(String.valueOf(point.point().values().get(path)));
        return quantity.matches() ? Optional.of(quantity.group(2)) : Optional.empty();
    }

    /** The mean of a metric with its confidence interval against one path; one line for each combination of the others. */
    private Chart means(Chart.Builder chart, String path, String metric, Function<Map<String, String>, String> legend) {
        ImmutableListMultimap<String, Point> lines = Multimaps.index(
                points, point -> legend.apply(Maps.filterKeys(point.point().values(), key -> !key.equals(path))));
        lines.asMap().entrySet().stream().limit(LINES_MAX).forEach(line -> {
            List<Point> along = line.getValue().stream()
                    .filter(point -> point.values().containsKey(metric))
                    .sorted(Comparator.comparingDouble(point -> numberOf(point, path)))
                    .toList();
            List<MeanInterval> y = along.stream()
                    .map(point -> point.mean(metric).orElseThrow())
                    .toList();
            chart.with(Series.estimates(
                    line.getKey().isEmpty() ? "mean and 95 % interval" : line.getKey(),
                    along.stream().mapToDouble(point -> numberOf(point, path)).toArray(),
                    y.stream().mapToDouble(MeanInterval::mean).toArray(),
                    y.stream()
                            .mapToDouble(
                                    each -> each.interval().map(Interval::low).orElse(each.mean()))
                            .toArray(),
                    y.stream()
                            .mapToDouble(
                                    each -> each.interval().map(Interval::high).orElse(each.mean()))
                            .toArray()));
        });
        int all = lines.keySet().size();
        IntSummaryStatistics seeds = points.stream()
                .mapToInt(point -> point.values().getOrDefault(metric, new double[0]).length)
                .filter(n -> n > 0)
                .summaryStatistics();
        boolean lacksSeeds =
                points.stream().flatMap(point -> point.mean(metric).stream()).anyMatch(SweepNotes::lacksSeeds);
        return chart.caption("Each mark is the mean of " + (seeds.getMin() < seeds.getMax() ? "at least " : "")
                        + Numbers.counted(seeds.getCount() == 0 ? 0 : seeds.getMin(), "run")
                        + ". Whiskers show 95 % intervals"
                        + (lacksSeeds ? ", except where there are too few seeds." : ".")
                        + (all > LINES_MAX ? " The first " + LINES_MAX + " of " + all + " lines." : ""))
                .build();
    }

    /** The empirical distribution function of a metric over the runs. */
    private Chart distribution(Chart.Builder chart, String metric, Function<Map<String, String>, String> legend) {
        for (Point point : Iterables.limit(points, LINES_MAX)) {
            double[] sorted = Arrays.stream(point.values().getOrDefault(metric, new double[0]))
                    .sorted()
                    .toArray();
            double[] shares = new double[sorted.length];
            Arrays.setAll(shares, i -> (i + 1.0) / sorted.length);
            String label = legend.apply(point.point().values());
            chart.with(Series.steps(label.isEmpty() ? "all runs" : label, sorted, shares));
        }
        return chart.caption("The share of runs with at most that value.").build();
    }
}
