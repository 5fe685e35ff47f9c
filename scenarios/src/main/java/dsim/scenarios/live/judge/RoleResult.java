package dsim.scenarios.live.judge;

import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.algorithm.local.NodeResult;
import dsim.check.RoleTracker;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The roles that a node holds, judged by its own events alone. It is the result of an algorithm that declares no
/// other.
final class RoleResult implements NodeResult {

    private final SharedAggregates aggregates;
    private final Map<String, RoleTracker> trackersByRole = new LinkedHashMap<>();

    RoleResult(AlgorithmDefinition<?, ?, ?> algorithm, Scenario scenario) {
        this.aggregates = new SharedAggregates(config -> config.equals(algorithm.config())
                ? scenario.deployment(algorithm).groups()
                : List.of());
        algorithm.roles().forEach(role -> trackersByRole.put(role.name(), aggregates.of(role.tracker())));
    }

    @Override
    public void on(TraceEvent event) {
        aggregates.all().stream()
                .filter(sink -> sink.kinds().contains(event.kind()))
                .forEach(sink -> sink.on(event));
    }

    @Override
    public List<String> clauses() {
        return trackersByRole.entrySet().stream()
                .map(role -> (role.getValue().holders().isEmpty() ? "does not claim" : "claims") + " the role '"
                        + role.getKey() + "'")
                .toList();
    }
}
