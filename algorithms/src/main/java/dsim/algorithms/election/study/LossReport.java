package dsim.algorithms.election.study;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimaps;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.Value.Estimate;
import dsim.reports.wording.Fold;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;

/**
 * The report of the study under loss. It has no verdict, because a failed election is one of its results.
 *
 * @param results by number of nodes, then by loss, then by algorithm
 * @param runs the number of seeds of each result
 * @param isComplete false after an interruption, when the cheapest algorithm may be missing
 */
record LossReport(ImmutableList<LossResult> results, Starter starter, int runs, boolean isComplete) {

    Document document() {
        Collection<List<LossResult>> bySize = Multimaps.asMap(
                        Multimaps.index(results, result -> result.trial().live()))
                .values();
        ImmutableList<String> conclusions = isComplete
                ? bySize.stream().map(LossConclusion::of).collect(ImmutableList.toImmutableList())
                : ImmutableList.of("The study was interrupted, so some results are missing.");
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        ImmutableList.Builder<Section> evidence = ImmutableList.builder();
        for (List<LossResult> ofSize : bySize) {
            sections.add(agreementChart(ofSize), messagesChart(ofSize));
            evidence.add(table(Fold.NEVER, ofSize));
        }
        sections.add(new Paragraphs("", "Conclusion", conclusions));
        bySize.forEach(ofSize -> sections.add(table("", ofSize)));
        bySize.forEach(ofSize -> sections.add(messagesByKind(ofSize)));
        sections.add(
                Facts.of("", "", new Facts.Fact("starter", "", starterWord())),
                notes(),
                new Answer(conclusions, evidence.build()).leadingWith(conclusions.size()));
        return new Document(
                "Elections under loss: the leader has crashed, and the " + starterWord() + " live node starts",
                Status.NONE,
                "",
                sections.build(),
                Optional.of(data()),
                ImmutableList.of());
    }

    private String starterWord() {
        return Ascii.toLowerCase(starter.name());
    }

    private static String nodes(List<LossResult> ofSize) {
        return ofSize.get(0).trial().live() + " live nodes";
    }

    private Chart agreementChart(List<LossResult> ofSize) {
        return chart(
                        "Runs that end in agreement",
                        Axis.linear("agreement [%]").holding(0, 100),
                        ofSize,
                        LossResult::agreement)
                .caption("The share of " + Numbers.counted(runs, "run")
                        + " in which all live nodes follow the new leader within " + LossTrial.LIMIT_SECONDS
                        + " s, with its 95 % interval.")
                .build();
    }

    private static Chart messagesChart(List<LossResult> ofSize) {
        return chart(
                        "Messages of a run",
                        Axis.log("messages"),
                        ofSize,
                        result -> result.messages().estimate())
                .caption(
                        "The mean of all runs with its 95 % interval, including acknowledgements and probes. A failed election may be cheap only because it has stopped early.")
                .build();
    }

    private static Chart.Builder chart(
            String title, Axis axis, List<LossResult> ofSize, Function<LossResult, Estimate> value) {
        Chart.Builder chart =
                Chart.titled("", title + ", with " + nodes(ofSize), Axis.linear("lost messages [%]"), axis);
        Multimaps.index(ofSize, LossResult::name).asMap().forEach((name, line) -> {
            List<Estimate> points = line.stream().map(value).toList();
            chart.with(Series.estimates(
                    name,
                    line.stream()
                            .mapToDouble(result -> result.trial().percent().doubleValue())
                            .toArray(),
                    points.stream().mapToDouble(Estimate::mean).toArray(),
                    points.stream()
                            .mapToDouble(point -> hasInterval(point) ? point.low() : point.mean())
                            .toArray(),
                    points.stream()
                            .mapToDouble(point -> hasInterval(point) ? point.high() : point.mean())
                            .toArray()));
        });
        return chart;
    }

    private static boolean hasInterval(Estimate estimate) {
        return !Double.isNaN(estimate.low());
    }

    private Table table(String key, List<LossResult> ofSize) {
        String title = nodes(ofSize) + ", " + Numbers.counted(runs, "run") + " until agreement or "
                + LossTrial.LIMIT_SECONDS + " s; ACKs and probes count; 95 % CI";
        return rows(key, title, ofSize)
                .with(
                        Column.numbers("", "agreement", "%"),
                        result -> cell(result.agreement(), share -> share == 100 ? "100" : Numbers.fixed(share, 1)))
                .numbers(
                        "",
                        "messages",
                        result -> cell(result.messages(), count -> Numbers.fixed(count, count < 100 ? 1 : 0)))
                .with(
                        Column.numbers("", "time", "ms"),
                        result -> cell(result.millis(), millis -> Numbers.fixed(millis, 0)))
                .build();
    }

    private static Table.Columns<LossResult> rows(String key, String title, List<LossResult> ofSize) {
        return Table.of(key, title, ofSize)
                .leading(2)
                .numbers("", "loss", result -> result.trial().lossText())
                .words("", "algorithm", LossResult::name);
    }

    private static Value cell(RunMean mean, DoubleFunction<String> format) {
        return mean.needsMoreSeeds()
                ? Value.of(format.apply(mean.estimate().mean()) + " (few runs)")
                : cell(mean.estimate(), format);
    }

    /** A form of an estimate that is short enough for three in a line, such as {@code 70.3 (65.5–74.7)}. */
    private static Value cell(Estimate estimate, DoubleFunction<String> format) {
        if (Double.isNaN(estimate.mean())) {
            return Value.NONE;
        }
        return Value.of(format.apply(estimate.mean())
                + (hasInterval(estimate)
                        ? " (" + format.apply(estimate.low()) + "–" + format.apply(estimate.high()) + ")"
                        : ""));
    }

    private static Table messagesByKind(List<LossResult> ofSize) {
        return withKinds(rows("", nodes(ofSize) + ": mean number of messages by kind", ofSize))
                .build();
    }

    private static Table.Columns<LossResult> withKinds(Table.Columns<LossResult> table) {
        return table.numbers("electionMessages", "election messages", result -> Value.of(result.election(), 1))
                .numbers("acks", "ACKs", result -> Value.of(result.acks(), 1))
                .numbers("probeMessages", "probes and answers", result -> Value.of(result.probes(), 1));
    }

    private Table data() {
        Table.Columns<LossResult> table = Table.of("underLoss", "", results)
                .words("algorithm", "algorithm", LossResult::name)
                .numbers("live", "live", result -> result.trial().live())
                .with(
                        Column.numbers("lossPercent", "loss", "%"),
                        result -> Value.of(result.trial().percent().doubleValue(), 1))
                .numbers("runs", "runs", result -> result.agreed().trials())
                .numbers("agreed", "agreed", result -> result.agreed().hits());
        addEstimate(table, "agreementPercent", "agreement", "%", LossResult::agreement);
        addEstimate(
                table, "messages", "messages", "", result -> result.messages().estimate());
        addEstimate(table, "millis", "time", "ms", result -> result.millis().estimate());
        return withKinds(table).build();
    }

    private static void addEstimate(
            Table.Columns<LossResult> table,
            String key,
            String name,
            String unit,
            Function<LossResult, Estimate> value) {
        table.with(Column.numbers(key, name, unit), value.andThen(each -> Value.of(each.mean(), 3)))
                .with(Column.numbers(key + "Low", name + " low", unit), value.andThen(each -> Value.of(each.low(), 3)))
                .with(
                        Column.numbers(key + "High", name + " high", unit),
                        value.andThen(each -> Value.of(each.high(), 3)));
    }

    private static Paragraphs notes() {
        return new Paragraphs(
                "notes",
                "Notes",
                ImmutableList.of(
                        "All algorithms get the same live nodes, starter and seeds. Chang–Roberts cannot skip a node, so its ring is already closed without the crashed leader.",
                        "A message takes " + LossTrial.LATENCY_MILLIS + " ms. Bully and ring wait "
                                + LossTrial.ANSWER_MILLIS + " ms for an answer, and repeat an election after "
                                + LossTrial.REPEAT_SECONDS
                                + " s without a result. With probes, a node checks its leader after each pause of "
                                + LossTrial.PROBE_SECONDS + " s, and starts an election if no answer arrives.",
                        "Counting ends when all live nodes follow the same live leader and no message is on its way, or else after "
                                + LossTrial.LIMIT_SECONDS
                                + " s. Later probes, and the false alarms that they may cause, are not counted.",
                        "Every message counts when it is sent, even if it is lost or goes to the crashed leader. Unlike in the textbooks, acknowledgements (ACKs), probes and their answers count too.",
                        "The messages are the mean of all runs. The time to agreement is the mean of the runs that have agreed.",
                        "Parentheses contain 95 % intervals. A mean has none if all runs have the same value. If it says 'few runs', add seeds with --seeds."));
    }
}
