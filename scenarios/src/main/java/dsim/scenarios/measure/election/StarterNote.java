package dsim.scenarios.measure.election;

import dsim.actor.Address;
import dsim.algorithms.election.protocol.Probing;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Names the node that starts the elections of a sweep or a study, because their cost may depend on that node.
public final class StarterNote {

    private StarterNote() {}

    /// The only node that a scenario asks to start an election; empty if it asks no node or several, or if a probe may
    /// start an election too.
    public static Optional<String> plannedStarter(Scenario scenario) {
        boolean onlyElects = scenario.algorithms().stream()
                .flatMap(algorithm -> algorithm.actions().stream())
                .allMatch(action -> action.name().equals("elect"));
        boolean hasProbes = scenario.groups().stream()
                .anyMatch(group -> group.program().config() instanceof Probing config
                        && config.probeEvery().isPresent());
        List<Address> receivers = scenario.workload().stream()
                .flatMap(action -> action.nodes().stream())
                .distinct()
                .toList();
        return onlyElects && !hasProbes && receivers.size() == 1
                ? Optional.of(receivers.getFirst().host())
                : Optional.empty();
    }

    /// Names the common starter, or else the first change of the starter. Empty if a row has no single starter.
    ///
    /// @param starters the starter of each row, by a phrase such as "4 nodes"
    public static String of(Map<String, Optional<String>> starters, Scenario scenario) {
        if (starters.isEmpty() || starters.containsValue(Optional.empty())) {
            return "";
        }
        Map.Entry<String, Optional<String>> first =
                starters.entrySet().iterator().next();
        String advice = plannedStarter(scenario).isPresent() ? " To keep one starter, name a node with --starter." : "";
        return starters.entrySet().stream()
                .filter(row -> !row.getValue().equals(first.getValue()))
                .findFirst()
                .map(other ->
                        "The starter changes too: it is " + phrase(first) + ", but " + phrase(other) + "." + advice)
                .orElse("The starter is " + first.getValue().orElseThrow() + ".");
    }

    private static String phrase(Map.Entry<String, Optional<String>> row) {
        return row.getValue().orElseThrow() + " with " + row.getKey();
    }
}
