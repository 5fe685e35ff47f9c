package dsim.scenarios.live.judge;

import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.local.NodeResult;
import dsim.document.Answer;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.setup.NodeTable;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Follows the nodes of this process, and tells the result of each node.
final class LocalResults implements TraceSink {

    private final Map<Address, AlgorithmDefinition<?, ?, ?>> algorithms = new LinkedHashMap<>();
    private final Scenario scenario;
    private final NodeTable nodes;

    /// The results of the nodes that are up.
    private final Map<Address, List<NodeResult>> results = new LinkedHashMap<>();

    LocalResults(Scenario scenario, Predicate<Address> isLocal) {
        this.scenario = scenario;
        this.nodes = NodeTable.of(scenario);
        scenario.groups()
                .forEach(group -> group.addresses().stream()
                        .filter(isLocal)
                        .forEach(node -> algorithms.put(node, group.algorithm())));
    }

    @Override
    public void on(TraceEvent event) {
        AlgorithmDefinition<?, ?, ?> algorithm = algorithms.get(event.node());
        if (algorithm == null) {
            return;
        }
        if (event.kind() == TraceEvent.Kind.START) {
            results.put(event.node(), newResults(algorithm));
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            results.remove(event.node());
        }
        results.getOrDefault(event.node(), List.of()).forEach(result -> result.on(event));
    }

    private List<NodeResult> newResults(AlgorithmDefinition<?, ?, ?> algorithm) {
        List<NodeResult> declared = algorithm.localResults(nodes.identitiesOf(algorithm));
        return declared.isEmpty() ? List.of(new RoleResult(algorithm, scenario)) : declared;
    }

    /// The results of the nodes, in the order of the scenario.
    Answer answer() {
        return Answer.of(algorithms.keySet().stream().map(this::sentence).toArray(String[]::new));
    }

    private String sentence(Address node) {
        List<NodeResult> parts = results.get(node);
        if (parts == null) {
            return node.host() + " is down.";
        }
        List<String> clauses =
                parts.stream().flatMap(part -> part.clauses().stream()).toList();
        return clauses.isEmpty() ? "" : node.host() + " " + String.join(". It ", clauses) + ".";
    }
}
