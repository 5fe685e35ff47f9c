package dsim.scenarios.request;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Terms;
import dsim.reports.table.Cells;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Identity;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the node that a user means by a number. An option that changes a scenario looks at the written scenario, which
/// may not compile until all options are applied.
public final class NodeNumbers {

    /// The parameter in which an algorithm lists the identifiers of its nodes.
    public static final String IDS = "ids";

    private NodeNumbers() {}

    /// The name of the node that has a word as its identifier; otherwise the word itself.
    ///
    /// @throws IllegalArgumentException if the scenario lists identifiers, but the number selects none of its nodes
    public static String name(String word, Tree.Mapping scenario) {
        Map<String, Tree.Mapping> groups = scenario.mappingsIn("nodes");
        if (!Cells.isDigits(word) || groups.isEmpty()) {
            return word;
        }
        Tree.Mapping first = groups.values().iterator().next();
        String algorithm = first.text("run").orElse("");
        String prefix = prefix(scenario);
        if (isProcess(algorithm)
                && (groups.containsKey(prefix + word) || first.value("identity").isEmpty())) {
            return prefix + word;
        }
        for (Input input : Labs.inputs("--" + IDS).toList()) {
            if (input.places() instanceof Input.Places.OfEachNode list
                    && list.algorithm().equals(algorithm)
                    && first.value("params").orElse(null) instanceof Tree.Mapping params
                    && params.value(IDS).orElse(null) instanceof Tree.Listing listed) {
                checkArgument(
                        groups.size() == 1
                                && params.text(list.perNode()).orElse("1").equals("1"),
                        "in this scenario, name the node, such as %s1",
                        prefix);
                List<String> ids = Lists.transform(listed.items(), FlowText::of);
                checkArgument(ids.contains(word), "no node has this identifier. Available: %s", String.join(", ", ids));
                return prefix + (ids.indexOf(word) + 1);
            }
        }
        return word;
    }

    /// The name of the node that has a word as its identifier in a compiled scenario; otherwise the word itself.
    public static String name(String word, Scenario scenario) {
        if (!Cells.isDigits(word)) {
            return word;
        }
        Terms terms = Labs.termsOf(scenario);
        for (Group group : scenario.groups()) {
            boolean isNamedByNumber = isProcess(group.runs())
                    && (group.count().isEmpty() || group.identity() instanceof Identity.ByPosition);
            for (Address node : group.addresses()) {
                if (terms.givenIdOf(node).equals(Optional.of(word))
                        || (isNamedByNumber && node.host().matches("\\D+" + word))) {
                    return node.host();
                }
            }
        }
        return word;
    }

    /// Whether an algorithm's nodes are named after their identifiers, as in p80, unless a scenario lists others.
    private static boolean isProcess(String algorithm) {
        return Labs.inputs("--" + IDS)
                .anyMatch(input -> input.places() instanceof Input.Places.Processes of
                        && of.algorithms().contains(algorithm));
    }

    /// Like [#name(String, Tree.Mapping)], but a number that is no identifier counts the nodes of the first group.
    public static String starter(String word, Tree.Mapping scenario) {
        String name = name(word, scenario);
        return Cells.isDigits(name) ? prefix(scenario) + name : name;
    }

    private static String prefix(Tree.Mapping scenario) {
        return scenario.mappingsIn("nodes").keySet().stream()
                .findFirst()
                .orElse("")
                .replaceFirst("[0-9]+$", "");
    }
}
