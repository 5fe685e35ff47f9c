package dsim.algorithms.election.study;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Presentation.Wish;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.Value.Estimate;
import dsim.reports.chart.Palette;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report of the study under loss. It has no verdict, because a failed election is one of its results.
///
/// @param results by number of nodes, then by loss, then by algorithm
/// @param runs the number of seeds of each result
/// @param isComplete false after an interruption, when some seeds are missing
record LossReport(ImmutableList<LossResult> results, Starter starter, int runs, boolean isComplete) {

    /// With more rows, a screen of 24 lines has room for only two lines of the conclusion.
    private static final int FEW_ROWS = 10;

    private static final int SENTENCES_BESIDE_TWO_LOSSES = 3;

    /// With more rows, the screen has no room for the command of a failed run, which takes four lines.
    private static final int ROWS_BESIDE_COMMAND = 5;

    private static final String WHOLE_RUN = LossTrial.LIMIT_SECONDS + " s";

    Document document() {
        Collection<List<LossResult>> bySize = Multimaps.asMap(
                        Multimaps.index(results, result -> result.trial().live()))
                .values();
        ImmutableList<String> conclusions = isComplete
                ? shortConclusion(List.copyOf(bySize).getLast(), bySize.size() > 1)
                : ImmutableList.of("The study was interrupted, so some seeds are missing.");
        Answer answer = new Answer(conclusions, ImmutableList.of()).leadingWith(conclusions.size());
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        Optional<Section> lastShown = Optional.empty();
        if (bySize.size() > 1) {
            SizesUnderLoss overview = new SizesUnderLoss(results, runs);
            Section legend = new Paragraphs("", "", ImmutableList.of(overview.legend()));
            sections.add(overview.chart(), overview.table(), legend);
            answer = answer.showing(overview.table(), legend);
            lastShown = Optional.of(legend);
        } else {
            answer = answer.showing(summary(results));
        }
        for (List<LossResult> ofSize : bySize) {
            sections.add(
                    timeAgreedChart(ofSize), totalMessagesChart(ofSize), agreementChart(ofSize), messagesChart(ofSize));
        }
        for (List<LossResult> ofSize : bySize) {
            sections.add(
                    new Paragraphs(
                            "",
                            "Conclusion for " + nodes(ofSize),
                            isComplete
                                    ? conclusionsByLoss(ofSize).stream()
                                            .map(each -> String.join(" ", each.sentences()))
                                            .distinct()
                                            .collect(ImmutableList.toImmutableList())
                                    : conclusions),
                    firstAgreement(ofSize),
                    wholeRun(ofSize));
        }
        bySize.forEach(ofSize -> sections.add(messagesByKind(ofSize)));
        sections.add(Facts.topLevel(new Facts.Fact("starter", "", starterWord())), notes(bySize), answer);
        Document report = new Document(
                        "Elections under loss: the " + starterWord() + " live node starts",
                        Status.NONE,
                        "",
                        sections.build(),
                        Optional.of(data()),
                        ImmutableList.of())
                .presented(plain -> plain.with(Wish.ALL_ROWS));
        Document folded = lastShown
                .map(last -> report.presented(plain -> plain.withFoldAfter(last)))
                .orElse(report);
        return hasRoomForCommand() ? folded : folded.presented(plain -> plain.with(Wish.NEXT_ONLY_IN_DETAILS));
    }

    private boolean hasRoomForCommand() {
        return results.size() <= ROWS_BESIDE_COMMAND;
    }

    /// The failed runs to offer: the first of each algorithm, or a single run if the short answer shows it.
    Stream<LossTrial.Run> failedRuns() {
        return Multimaps.index(results, LossResult::name).asMap().values().stream()
                .flatMap(ofAlgorithm -> ofAlgorithm.stream()
                        .flatMap(result -> result.failed().stream())
                        .limit(1))
                .limit(hasRoomForCommand() ? 1 : results.size());
    }

    private static List<LossConclusion> conclusionsByLoss(List<LossResult> ofSize) {
        return Multimaps.asMap(Multimaps.index(ofSize, result -> result.trial().loss())).values().stream()
                .map(LossConclusion::new)
                .toList();
    }

    /// The conclusion at the highest loss, for the largest size.
    private ImmutableList<String> shortConclusion(List<LossResult> largest, boolean hasSeveralSizes) {
        LossConclusion conclusion = conclusionsByLoss(largest).getLast();
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        if (hasSeveralSizes) {
            sentences.add(conclusion.aboutCost());
        } else {
            int room = results.size() > FEW_ROWS ? 1 : SENTENCES_BESIDE_TWO_LOSSES;
            sentences.addAll(
                    hasRoomForCommand() ? conclusion.sentences() : Iterables.limit(conclusion.sentences(), room));
        }
        return sentences
                .add("This depends on the timeouts, which --details lists.")
                .build();
    }

    private static String timeouts(List<LossResult> ofSize) {
        return ofSize.stream()
                .map(LossResult::trial)
                .filter(trial -> trial.contender().detection() == Contender.Detection.TIMEOUTS)
                .map(trial ->
                        trial.coordinatorMillis() + " ms (" + trial.contender().name() + ")")
                .distinct()
                .collect(Collectors.joining(", ", "answer " + LossTrial.ANSWER_MILLIS + " ms, leader ", "."));
    }

    private String starterWord() {
        return Ascii.toLowerCase(starter.name());
    }

    private static String nodes(List<LossResult> ofSize) {
        return ofSize.getFirst().trial().live() + " live nodes";
    }

    private static Chart timeAgreedChart(List<LossResult> ofSize) {
        return chart(
                        "Time in agreement",
                        Axis.linear("share of " + WHOLE_RUN + " [%]").holding(0, 100),
                        ofSize,
                        LossResult::timeAgreed)
                .caption(
                        "The mean of all runs with its 95 % interval. Probes repair a failed election, but a lost probe ends an agreement.")
                .build();
    }

    private static Chart totalMessagesChart(List<LossResult> ofSize) {
        return chart(
                        "Messages in " + WHOLE_RUN,
                        Axis.log("messages"),
                        ofSize,
                        result -> result.totalMessages().estimate())
                .caption(
                        "The mean of all runs with its 95 % interval. Probes, and the elections after their false alarms, go on after the first agreement.")
                .build();
    }

    private Chart agreementChart(List<LossResult> ofSize) {
        return chart(
                        "Runs that reach agreement",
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
                        "Messages until the first agreement",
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
                                    .mapToDouble(
                                            result -> result.trial().percent().doubleValue())
                                    .toArray(),
                            points.stream().mapToDouble(Estimate::mean).toArray(),
                            points.stream().mapToDouble(LossReport::low).toArray(),
                            points.stream().mapToDouble(LossReport::high).toArray())
                    .withColour(Palette.ELECTIONS.numberOf(name, Lists.transform(ofSize, LossResult::name))));
        });
        return chart;
    }

    /// The lower end of a whisker.
    static double low(Estimate point) {
        return hasInterval(point) ? point.low() : point.mean();
    }

    /// The upper end of a whisker.
    static double high(Estimate point) {
        return hasInterval(point) ? point.high() : point.mean();
    }

    private static boolean hasInterval(Estimate estimate) {
        return !Double.isNaN(estimate.low());
    }

    /// Both sides of the trade in 80 columns, which leave room for only one interval.
    private Table summary(List<LossResult> ofSize) {
        return rows(title(ofSize, "first agreement, then all " + WHOLE_RUN), ofSize)
                .numbers("", "reached", result -> percent(result.agreement().mean()) + " %")
                .numbers(
                        "",
                        "messages",
                        result -> count(result.messages().estimate().mean()))
                .numbers("", "median", LossReport::median)
                .with(Column.numbers("", "time agreed", "%"), result -> cell(result.timeAgreed(), LossReport::percent))
                .numbers(
                        "",
                        "all sent",
                        result -> count(result.totalMessages().estimate().mean()))
                .build();
    }

    private Table firstAgreement(List<LossResult> ofSize) {
        return rows(title(ofSize, "until the first agreement"), ofSize)
                .with(Column.numbers("", "reached", "%"), result -> cell(result.agreement(), LossReport::percent))
                .numbers("", "messages", result -> cell(result.messages(), LossReport::count))
                .numbers("", "median time", LossReport::median)
                .build();
    }

    private Table wholeRun(List<LossResult> ofSize) {
        return rows(title(ofSize, "the whole " + WHOLE_RUN), ofSize)
                .with(Column.numbers("", "time agreed", "%"), result -> cell(result.timeAgreed(), LossReport::percent))
                .numbers("", "messages", result -> cell(result.totalMessages(), LossReport::count))
                .build();
    }

    private String title(List<LossResult> ofSize, String period) {
        return nodes(ofSize) + ", " + Numbers.counted(runs, "run") + ", ACKs counted: " + period + " (95 % CI)";
    }

    private static String percent(double percent) {
        return Numbers.fixed(percent, percent >= 99.95 ? 0 : 1);
    }

    static String count(double mean) {
        return Numbers.fixed(mean, mean < 100 ? 1 : 0);
    }

    private static Value median(LossResult result) {
        double millis = result.medianMillis();
        if (Double.isNaN(millis)) {
            return Value.NONE;
        }
        return Value.of(millis < 1000 ? Numbers.fixed(millis, 0) + " ms" : Numbers.fixed(millis / 1000, 1) + " s");
    }

    private static Table.Columns<LossResult> rows(String title, List<LossResult> ofSize) {
        return Table.of("", title, ofSize)
                .leading(2)
                .numbers("", "loss", result -> result.trial().lossText())
                .words("", "algorithm", LossResult::name);
    }

    private static Value cell(RunMean mean, DoubleFunction<String> format) {
        return mean.needsMoreSeeds()
                ? Value.of(format.apply(mean.estimate().mean()) + " (few runs)")
                : cell(mean.estimate(), format);
    }

    /// A form of an estimate that is short enough for three in a line, such as `70.3 (65.5–74.7)`.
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
        return withKinds(rows(
                        nodes(ofSize) + ", ACKs counted: mean messages until the first agreement, by kind", ofSize))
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
        withKinds(table)
                .with(
                        Column.numbers("medianMillis", "median time", "ms"),
                        result -> Value.of(result.medianMillis(), 3));
        addEstimate(table, "timeAgreedPercent", "time agreed", "%", LossResult::timeAgreed);
        addEstimate(
                table,
                "totalMessages",
                "total messages",
                "",
                result -> result.totalMessages().estimate());
        return table.build();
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

    private static Paragraphs notes(Collection<List<LossResult>> bySize) {
        return new Paragraphs(
                "notes",
                "Notes",
                ImmutableList.of(
                        "The leader has crashed. All algorithms get the same live nodes, starter and seeds. Chang–Roberts cannot skip a node, so its ring is already closed without the crashed leader.",
                        "A message takes " + LossTrial.LATENCY_MILLIS
                                + " ms. A node repeats its election if no leader is announced in twice the time that the awaited answers may take. On a ring, that time grows with the number of nodes. With probes, a node checks its leader after each pause of "
                                + LossTrial.PROBE_SECONDS + " s, and starts an election if no answer arrives.",
                        bySize.stream()
                                .map(ofSize -> "Timeouts for " + nodes(ofSize) + ": " + timeouts(ofSize))
                                .collect(Collectors.joining(" ")),
                        "The lowest starter costs Bully the most messages. But it also makes agreement more likely, because every node then takes part, and notices a lost announcement.",
                        "The conclusions hold for these times. To try others, sweep the scenario " + LossTrial.SCENARIO
                                + ".",
                        "The first agreement is reached when all live nodes follow the same live leader and no message is on its way. The run then goes on until "
                                + WHOLE_RUN + " have passed, because a lost probe can end the agreement.",
                        "Every message counts when it is sent, even if it is lost or goes to the crashed leader. Unlike in the textbooks, acknowledgements (ACKs), probes and their answers count too.",
                        "The messages are the mean of all runs. The time to agreement is the median of the runs that have agreed.",
                        "Parentheses contain 95 % intervals. A number of messages has none if it is the same in all runs. A share always has one, because another seed might fail. If it says 'few runs', add seeds with --seeds."));
    }
}
