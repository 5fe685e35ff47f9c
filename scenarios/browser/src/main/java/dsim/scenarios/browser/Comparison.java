package dsim.scenarios.browser;

import dsim.algorithm.MetricDefinition;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.measure.compare.Span;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The verdict and the main numbers of a changed run, beside the verdict and the numbers of the unchanged run over the
/// same time.
final class Comparison {

    private static final int OWN_METRICS_MAX = 5;

    private record Row(String name, RunResult run) {}

    private Comparison() {}

    /// The main numbers are the metrics that the scenario measures, the first metrics of its algorithms, and the number
    /// of messages.
    static Table of(Scenario original, RunResult changed, TraceSink progress) {
        RunResult unchanged = Span.runBeside(changed, original, progress);
        Table.Columns<Row> table = Table.of(
                        "", "", List.of(new Row("unchanged", unchanged), new Row("changed", changed)))
                .words("", "run, " + Span.of(unchanged).beside(Span.of(changed)), Row::name)
                .words("", "verdict", row -> row.run().outcome().toString());
        Stream<String> own = candidates(unchanged.scenario())
                .filter(name ->
                        metric(unchanged, name).or(() -> metric(changed, name)).isPresent())
                .limit(OWN_METRICS_MAX);
        Stream.concat(own, Stream.of("messages.sent"))
                .distinct()
                .forEach(name ->
                        table.numbers("", name, row -> metric(row.run(), name).orElse(Value.NONE)));
        return table.build();
    }

    private static Stream<String> candidates(Scenario scenario) {
        List<MetricDefinition> metrics = new ArrayList<>(scenario.measures());
        scenario.algorithms().forEach(algorithm -> metrics.addAll(algorithm.metrics()));
        return metrics.isEmpty()
                ? Stream.of("requests.unanswered")
                : metrics.stream().map(MetricDefinition::name).distinct();
    }

    private static String text(double number) {
        return Math.abs(number) >= 100 ? Numbers.grouped(number, 0) : Numbers.significant(number, 3);
    }

    private static Optional<Value> metric(RunResult run, String name) {
        return Optional.ofNullable(run.metrics().get(name))
                .filter(measured -> measured.value().isPresent())
                .map(measured -> Value.of((text(measured.value().getAsDouble()) + " "
                                + measured.unit().symbol())
                        .strip()));
    }
}
