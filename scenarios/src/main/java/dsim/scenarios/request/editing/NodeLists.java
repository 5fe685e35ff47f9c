package dsim.scenarios.request.editing;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.request.Setting;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Gives a scenario one node for each value in an exercise's list.
final class NodeLists {

    /// A process is named by this letter and its identifier.
    private static final String PROCESS = "p";

    private final Tree.Mapping scenario;
    private final Map<String, Tree.Mapping> groups;
    private final Edit.Given given;

    NodeLists(Tree.Mapping scenario, Edit.Given given) {
        this.scenario = scenario;
        this.groups = scenario.mappingsIn("nodes");
        this.given = given;
    }

    /// Resizes the scenario's only group.
    List<Setting> resized(int size) {
        if (groups.size() != 1 || size == 0) {
            return List.of();
        }
        String group = groups.keySet().iterator().next();
        String count = Integer.toString(size);
        return firstGroup().text("count").orElse(count).equals(count)
                ? List.of()
                : List.of(Setting.of(given, "nodes." + group + ".count", count));
    }

    /// Keeps the scenario's first nodes. If it has too few, copies of its last node are added.
    List<Setting> clocks(int count) {
        checkArgument(count > 1, "expected NODE=TIME, or a list with the times of all clocks");
        checkArgument(
                !groups.isEmpty()
                        && groups.values().stream()
                                .allMatch(group -> group.value("count").isEmpty()),
                "a list needs single nodes, but this scenario has groups. Write GROUP=TIME");
        List<String> nodes = new ArrayList<>();
        groups.forEach((name, node) -> nodes.add(name + ": " + FlowText.of(node)));
        while (nodes.size() < count) {
            nodes.add("clock" + (nodes.size() + 1) + ": "
                    + FlowText.of(List.copyOf(groups.values()).getLast()));
        }
        return count == groups.size() ? List.of() : List.of(withNodes(nodes.subList(0, count)));
    }

    private Setting withNodes(List<String> entries) {
        return Setting.of(given, "nodes", "{" + String.join(", ", entries) + "}");
    }

    /// Replaces all nodes by processes that are named after their identifiers, so that every report uses the exercise's
    /// numbers.
    List<Setting> processes(ImmutableList<String> ids, int idMax) {
        checkArgument(
                ids.stream().allMatch(id -> id.matches("0|[1-9][0-9]{0,8}") && Integer.parseInt(id) <= idMax),
                "expected whole numbers from 0 to %s",
                idMax);
        Tree.Mapping process = firstGroup().copy();
        process.remove("count");
        List<String> nodes = new ArrayList<>();
        for (String id : ids) {
            put(process, "identity", "[" + id + "]");
            nodes.add(PROCESS + id + ": " + FlowText.of(process));
        }
        List<Setting> settings = new ArrayList<>(List.of(withNodes(nodes)));
        changed("workload", request -> {
                    put(request, "node", PROCESS + ids.getFirst());
                    put(request, "else", "{running: all}");
                })
                .ifPresent(settings::add);
        changed("faults", NodeLists::crashLeaderInsteadOfLast).ifPresent(settings::add);
        return settings;
    }

    /// The last process of a numbered group is its leader, but a list may have any order.
    private static void crashLeaderInsteadOfLast(Tree.Mapping fault) {
        if (fault.value("crash").orElse(null) instanceof Tree.Mapping target
                && target.value("last").isPresent()) {
            put(fault, "crash", "leader");
        }
    }

    /// Applies a change to each entry of one of the scenario's lists; empty if the list stays the same.
    private Optional<Setting> changed(String list, Consumer<Tree.Mapping> change) {
        Tree.Mapping copy = scenario.copy();
        copy.mappingsIn(list).values().forEach(change);
        return copy.value(list)
                .map(FlowText::of)
                .filter(text -> !scenario.value(list).map(FlowText::of).equals(Optional.of(text)))
                .map(text -> Setting.of(given, list, text));
    }

    private Tree.Mapping firstGroup() {
        return groups.values().iterator().next();
    }

    static void put(Tree.Mapping mapping, String key, String yaml) {
        mapping.put(key, mapping.place(), ScenarioDraft.value(yaml));
    }
}
