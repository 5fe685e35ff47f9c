package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Series;
import dsim.document.Table;
import dsim.reports.chart.Palette;
import java.util.Collection;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The main figure and table of a study under loss that has several sizes: messages against the number of nodes.
///
/// @param results by number of nodes, then by loss, then by algorithm
/// @param runs the number of seeds of each result
record SizesUnderLoss(ImmutableList<LossResult> results, int runs) {

    private record Line(String algorithm, double loss) {}

    /// The results of each algorithm at each loss, by number of nodes.
    private Collection<List<LossResult>> lines() {
        return Multimaps.asMap(Multimaps.index(
                        results,
                        result -> new Line(result.name(), result.trial().loss())))
                .values();
    }

    Chart chart() {
        Chart.Builder chart = Chart.titled(
                "",
                "Messages by the number of live nodes",
                Axis.log("number of live nodes m"),
                Axis.log("messages until the first agreement"));
        List<Double> losses =
                results.stream().map(result -> result.trial().loss()).distinct().toList();
        List<String> names = Lists.transform(results, LossResult::name);
        for (List<LossResult> line : lines()) {
            LossResult first = line.getFirst();
            if (first.trial().loss() == 0 && first.trial().contender().hasProbes()) {
                continue; // this line would hide the identical line without probes
            }
            chart.with(Series.estimates(
                            first.name() + ", " + first.trial().lossText() + " loss",
                            sizes(line),
                            means(line),
                            numbers(
                                    line,
                                    result -> LossReport.low(result.messages().estimate())),
                            numbers(
                                    line,
                                    result -> LossReport.high(result.messages().estimate())))
                    .withColour(Palette.ELECTIONS.numberOf(first.name(), names))
                    .withDashes(losses.indexOf(first.trial().loss())));
        }
        List<LossResult> failed =
                results.stream().filter(result -> result.failed().isPresent()).toList();
        if (!failed.isEmpty()) {
            chart.with(Series.flags("not all runs agreed", sizes(failed), means(failed)));
        }
        return chart.caption("The mean of " + Numbers.counted(runs, "run")
                        + ", with its 95 % interval. Acknowledgements and probes count as messages."
                        + (losses.getFirst() == 0
                                ? " The solid lines show the cost without loss, which is the same with probes."
                                : "")
                        + (failed.isEmpty()
                                ? ""
                                : " A cross marks a point at which some runs never agreed, because a failed election"
                                        + " looks cheap."))
                .build();
    }

    Table table() {
        Table.Columns<List<LossResult>> table = Table.of(
                        "", "Mean messages until the first agreement among m live nodes, ACKs counted", lines())
                .leading(2)
                .numbers("", "loss", line -> line.getFirst().trial().lossText())
                .words("", "algorithm", line -> line.getFirst().name());
        List<Integer> sizes =
                results.stream().map(result -> result.trial().live()).distinct().toList();
        for (int live : sizes) {
            table.numbers(
                    "", (live == sizes.getFirst() ? "m = " : "") + live, line -> cell(line.get(sizes.indexOf(live))));
        }
        return table.build();
    }

    /// Explains the cells of the table.
    String legend() {
        return "Each mean covers " + Numbers.counted(runs, "run") + "."
                + (results.stream().allMatch(result -> result.failed().isEmpty())
                        ? " All runs reached agreement."
                        : " If some runs never agreed, parentheses show the share that did. A failed election looks"
                                + " cheap.");
    }

    /// The share is rounded down, so that a single failure does not appear as 100 %.
    private static String cell(LossResult result) {
        return LossReport.count(result.messages().estimate().mean())
                + (result.failed().isEmpty()
                        ? ""
                        : " (" + 100 * result.agreed().hits() / result.agreed().trials() + " %)");
    }

    private static double[] sizes(List<LossResult> points) {
        return numbers(points, result -> result.trial().live());
    }

    private static double[] means(List<LossResult> points) {
        return numbers(points, result -> result.messages().estimate().mean());
    }

    private static double[] numbers(List<LossResult> points, ToDoubleFunction<LossResult> number) {
        return points.stream().mapToDouble(number).toArray();
    }
}
