package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.MetricDefinition;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.Target;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Summary;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.RunTotal;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.storage.Journal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/// One point of a sweep's grid.
///
/// @param settings the varied values by path, as `--set` takes them; empty if nothing is varied
/// @param scenario the scenario with these values
/// @param definition the resolved scenario as YAML; equal definitions give equal runs
/// @param alone the plan that each seed also runs without random faults
public record SweepPoint(
        ImmutableMap<String, String> settings, Scenario scenario, String definition, PlannedFaultsOnly alone) {

    /// The varied values by path, as reports show them. A group that omits nodes has fewer nodes than its `count`.
    ImmutableMap<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>(settings);
        for (Group group : scenario.groups()) {
            if (!group.without().isEmpty()) {
                values.replace(ShortOption.NODES.path(group.name()), Integer.toString(group.size()));
            }
        }
        return ImmutableMap.copyOf(values);
    }

    /// The value of a metric, or of a total that the scenario measures, in a run of this point.
    OptionalDouble value(RunSummary run, String name) {
        for (MetricDefinition measure : scenario.measures()) {
            if (measure.metric() instanceof RunTotal total && measure.name().equals(name)) {
                return OptionalDouble.of(
                        switch (total) {
                            case EVENTS -> (double) run.events();
                            case VIRTUAL_TIME -> Numbers.inSeconds(run.virtualNanos());
                            case UNMATCHED_RULES, UNHASHED_FILES ->
                                run.value(name).orElse(0);
                        });
            }
        }
        return run.value(name);
    }

    /// The names of the totals that the scenario measures.
    List<String> totals() {
        return scenario.measures().stream()
                .filter(measure -> measure.metric() instanceof RunTotal)
                .map(MetricDefinition::name)
                .toList();
    }

    /// The mean of a metric at this point.
    MeanInterval mean(String metric, Summary values) {
        return MeanInterval.of(values, kind(metric), timeout(metric));
    }

    /// The mean of the differences of a metric from another point.
    MeanInterval meanDifference(String metric, Summary differences, SweepPoint base) {
        return MeanInterval.of(
                differences, MeanInterval.Kind.DIFFERENCE, Math.max(timeout(metric), base.timeout(metric)));
    }

    /// The seconds that a message which is lost by chance may add to a metric, or to a part such as its `.max`.
    private double timeout(String metric) {
        if (!losesByChance()) {
            return 0;
        }
        String whole = metric.replaceFirst("\\.(min|mean|max|longest)$", "");
        return scenario.groups().stream()
                .flatMap(group -> group
                        .algorithm()
                        .timeout(
                                whole,
                                group.program().config(),
                                scenario.deployment(group.algorithm()).nodes().size())
                        .stream())
                .max(Comparator.naturalOrder())
                .map(timeout -> Numbers.inSeconds(timeout.toNanos()))
                .orElse(0.0);
    }

    private boolean losesByChance() {
        return scenario.chaos().isPresent()
                || scenario.algorithms().stream()
                        .map(scenario::deployment)
                        .anyMatch(run -> run.has(Fault.Lose.class)
                                || run.links().stream()
                                        .anyMatch(link -> link.loss().share() > 0));
    }

    /// Whether a fault that must have an effect is set to 0 % of the nodes or messages, or to no delay.
    boolean hasFaultOfZero() {
        return scenario.faults().entries().stream().anyMatch(entry -> !entry.mayBeIdle() && isZero(entry.fault()));
    }

    /// Whether each fault that must have an effect here is set to zero, or must also have an effect at another point.
    boolean hasOnlyFaultsOf(SweepPoint other) {
        return scenario.faults().entries().stream()
                .filter(entry -> !entry.mayBeIdle() && !isZero(entry.fault()))
                .allMatch(entry -> other.scenario.faults().entries().stream()
                        .anyMatch(same -> !same.mayBeIdle()
                                && same.at().equals(entry.at())
                                && same.text().equals(entry.text())));
    }

    private static boolean isZero(Fault fault) {
        return fault.targets().stream().anyMatch(target -> target instanceof Target.Share share && share.ratio() == 0)
                || fault.doesNothing();
    }

    private MeanInterval.Kind kind(String metric) {
        boolean isShare = scenario.algorithms().stream()
                .flatMap(algorithm -> algorithm.metrics().stream())
                .anyMatch(each -> each.name().equals(metric) && each.unit() == MetricDefinition.Unit.RATIO);
        return isShare ? MeanInterval.Kind.SHARE : MeanInterval.Kind.AMOUNT;
    }

    /// The varied values, such as `nodes.p.count=4, network.loss=1%`; empty if nothing is varied.
    public String label() {
        return settings.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
    }

    /// The key under which a journal keeps the runs of this point.
    public String keyIn(Journal journal) {
        return journal.keyOf(scenario, definition);
    }
}
