package dsim.scenarios.study;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.MetricDefinition;
import dsim.reports.stats.MeanInterval;
import dsim.scenarios.model.Scenario;
import java.util.stream.Collectors;

/**
 * One point of a sweep's grid.
 *
 * @param values the varied values by path; empty if nothing is varied
 * @param scenario the scenario with these values
 * @param definition the resolved scenario as YAML; equal definitions give equal runs
 */
public record SweepPoint(ImmutableMap<String, String> values, Scenario scenario, String definition) {

    /** What is known of the values of a metric. */
    MeanInterval.Kind kind(String metric) {
        boolean isShare = scenario.algorithms().stream()
                .flatMap(algorithm -> algorithm.metrics().stream())
                .anyMatch(each -> each.name().equals(metric) && each.unit() == MetricDefinition.Unit.RATIO);
        return isShare ? MeanInterval.Kind.SHARE : MeanInterval.Kind.AMOUNT;
    }

    /** Such as {@code nodes.p.count=4, network.loss=1%}; empty if nothing is varied. */
    public String label() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
    }
}
