package dsim.scenarios.measure.compare;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dsim.algorithm.MetricDefinition;
import dsim.algorithms.lab.Lab;
import dsim.document.Value;
import dsim.reports.stats.PowerLawStudy;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.storage.Results;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// The metrics that two runs have in common, the most telling first.
public record ComparedMetrics(ImmutableList<Pair> pairs) {

    private static final String ALPHA = "overlay.alpha";
    private static final String QUOTED_ALPHA = ALPHA + ".quoted";

    /// The values of one metric in both runs.
    public record Pair(String name, String unit, Value a, Value b) {

        public String label() {
            return unit.isEmpty() ? name : name + " [" + unit + "]";
        }

        boolean differs() {
            return !a.equals(b);
        }

        private boolean isWithinAny(List<String> metrics) {
            return metrics.stream().anyMatch(metric -> isWithin(name, metric));
        }
    }

    /// Compares two results. The run, which belongs to either result, gives the order and the units.
    public static ComparedMetrics of(RunResult run, Results a, Results b) {
        ImmutableList.Builder<Pair> pairs = ImmutableList.builder();
        for (Results.Key key : keysOf(run)) {
            Measured metric = run.metrics().get(key.name());
            if (metric != null
                    && a.values().containsKey(key)
                    && b.values().containsKey(key)
                    && ((metric.samples() > 0 && metric.value().isPresent())
                            || !a.number(key).equals(b.number(key)))) {
                pairs.add(new Pair(
                        key.toString(),
                        metric.unit().symbol(),
                        number(a.number(key), metric),
                        number(b.number(key), metric)));
            }
        }
        return new ComparedMetrics(pairs.build());
    }

    /// The values to compare. The quoted α comes before the usual fit, and a metric's measured parts follow the metric.
    private static Collection<Results.Key> keysOf(RunResult run) {
        Map<String, Results.Key> keys = new LinkedHashMap<>();
        for (String name : inOrder(run)) {
            if (name.equals(ALPHA)) {
                keys.putIfAbsent(QUOTED_ALPHA, new Results.Key(Results.METRICS, ALPHA, "quoted"));
            }
            run.metrics().keySet().stream()
                    .filter(each -> isWithin(each, name))
                    .forEach(each -> keys.putIfAbsent(each, new Results.Key(Results.METRICS, each, Results.VALUE)));
        }
        return keys.values();
    }

    /// Whether a name is the name of a metric, or of one of its parts.
    private static boolean isWithin(String name, String metric) {
        return name.equals(metric) || name.startsWith(metric + ".");
    }

    /// The lab's own number, the metrics that the scenario names, the metrics of its algorithms, and then all others.
    private static List<String> inOrder(RunResult run) {
        Scenario scenario = run.scenario();
        return Streams.concat(
                        Labs.ALL.stream()
                                .filter(lab ->
                                        List.of(lab.scenario(), lab.name()).contains(scenario.name()))
                                .map(Lab::metric),
                        scenario.measures().stream().map(MetricDefinition::name),
                        metricsOfAlgorithms(scenario),
                        Stream.of("messages.sent"),
                        run.metrics().keySet().stream())
                .distinct()
                .toList();
    }

    private static Stream<String> metricsOfAlgorithms(Scenario scenario) {
        return scenario.algorithms().stream()
                .flatMap(algorithm -> algorithm.metrics().stream())
                .map(MetricDefinition::name);
    }

    private static Value number(OptionalDouble value, Measured metric) {
        if (value.isEmpty()) {
            return Value.NONE;
        }
        return new Value.Quantity(
                value.getAsDouble(),
                Measured.decimals(value.getAsDouble()),
                metric.unit().symbol());
    }

    /// The metrics that a recording and its model measure alike. The model's totals include the servers that it adds,
    /// and the model knows values that a live run cannot know.
    ComparedMetrics ofRecording(Scenario recorded, Scenario model) {
        boolean addsServers = model.groups().size() > recorded.groups().size();
        return new ComparedMetrics(pairs.stream()
                .filter(pair -> !pair.a().equals(Value.NONE))
                .filter(pair ->
                        !addsServers || metricsOfAlgorithms(recorded).anyMatch(metric -> isWithin(pair.name(), metric)))
                .collect(ImmutableList.toImmutableList()));
    }

    /// Warns if the shown metrics include an α that was fitted to too few peers in either run.
    static Optional<String> caveat(List<Pair> shown, Results a, Results b) {
        Results.Key peers = new Results.Key(Results.METRICS, "overlay.edges", "peers");
        boolean hasFewPeers = Stream.of(a, b)
                .anyMatch(run -> run.number(peers).orElse(PowerLawStudy.TAIL_MIN) < PowerLawStudy.TAIL_MIN);
        return hasFewPeers && shown.stream().anyMatch(pair -> isWithin(pair.name(), ALPHA))
                ? Optional.of("α is unreliable with fewer than " + PowerLawStudy.TAIL_MIN + " peers.")
                : Optional.empty();
    }

    /// Whether the most telling metric is zero in both runs.
    boolean beginsWithZeros() {
        return pairs.stream()
                .limit(1)
                .anyMatch(pair -> !pair.differs() && pair.a().equals(new Value.Quantity(0, 0, pair.unit())));
    }

    public List<Pair> different() {
        return pairs.stream().filter(Pair::differs).toList();
    }

    /// The first metric, even if it is equal in both runs, and then the metrics that differ. Each comes with its parts,
    /// which do not count. A part counts like a metric if its metric has not been chosen before it.
    public List<Pair> leading(int count) {
        List<String> chosen = new ArrayList<>();
        for (Pair pair : pairs) {
            if (chosen.size() < count && (chosen.isEmpty() || pair.differs()) && !pair.isWithinAny(chosen)) {
                chosen.add(pair.name().equals(QUOTED_ALPHA) ? ALPHA : pair.name()); // both fits count as one metric
            }
        }
        return pairs.stream().filter(pair -> pair.isWithinAny(chosen)).toList();
    }
}
