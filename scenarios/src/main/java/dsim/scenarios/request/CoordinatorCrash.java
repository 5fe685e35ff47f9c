package dsim.scenarios.request;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import dsim.fault.Target;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the textbook's exercise intact with other ids or another order: the coordinator crashes, and a survivor starts.
 */
final class CoordinatorCrash {

    private static final String LAB = "bully-coordinator-collapses";

    private CoordinatorCrash() {}

    /** The edits that a request needs; empty if its crash and its starter are right, or are the user's own choice. */
    static List<Edit> edits(Request request) {
        if (request.edits().stream().noneMatch(edit -> edit.isWithin("nodes"))) {
            return List.of();
        }
        Tree.Mapping scenario = request.tree();
        return listedCoordinator(scenario)
                .map(coordinator -> startBySurvivor(request, scenario, coordinator))
                .orElseGet(() -> crashOfSmallest(request, scenario));
    }

    /** The shipped lab crashes its last process, but p1 leads if the smallest number wins. */
    private static List<Edit> crashOfSmallest(Request request, Tree.Mapping scenario) {
        boolean crashesFollower = request.source().setAside().isShipped()
                && scenario.text("scenario").orElse("").equals(LAB)
                && scenario.mappingsIn("nodes").keySet().equals(ImmutableSet.of("p"))
                && allGroupsHave(scenario, "order", "smallest")
                && !isEdited(request, "faults[0].crash")
                && !isEdited(request, "nodes.p.identity");
        if (!crashesFollower) {
            return List.of();
        }
        Edit crash = Edit.ofDsim("faults[0].crash=p1");
        return isEdited(request, "workload[0].else")
                ? List.of(crash)
                : List.of(crash, Edit.ofDsim("workload[0].else={running: p}"));
    }

    /** The process that leads at the start, if the nodes are single processes as {@code --ids} writes them. */
    private static Optional<String> listedCoordinator(Tree.Mapping scenario) {
        TreeMap<Integer, String> namesById = new TreeMap<>();
        for (Map.Entry<String, Tree.Mapping> group :
                scenario.mappingsIn("nodes").entrySet()) {
            Integer id = Ints.tryParse(group.getKey().replaceFirst("^p", ""));
            Optional<String> identity = group.getValue().value("identity").map(FlowText::of);
            if (id == null || !identity.equals(Optional.of("[" + id + "]"))) {
                return Optional.empty();
            }
            namesById.put(id, group.getKey());
        }
        if (namesById.size() < 2 || !allGroupsHave(scenario, "initial-leader", "highest")) {
            return Optional.empty();
        }
        boolean smallestWins = allGroupsHave(scenario, "order", "smallest");
        return Optional.of((smallestWins ? namesById.firstEntry() : namesById.lastEntry()).getValue());
    }

    /**
     * {@code --ids} gives each request to the first running process. But {@code else} cannot foresee whom {@code crash:
     * leader} will hit, so these edits leave out the coordinator.
     */
    private static List<Edit> startBySurvivor(Request request, Tree.Mapping scenario, String coordinator) {
        Optional<Scenario> compiled = request.read().scenario();
        if (compiled.isEmpty() || !isEdited(request, "workload")) {
            return List.of();
        }
        List<String> survivors = new ArrayList<>(scenario.mappingsIn("nodes").keySet());
        survivors.remove(coordinator);
        List<Edit> edits = new ArrayList<>();
        scenario.mappingsIn("workload").forEach((index, entry) -> {
            PlannedAction action = compiled.get().workload().get(Integer.parseInt(index));
            if (entry.text("else", "running").orElse("").equals("all")
                    && action.nodes().equals(List.of(Group.address(coordinator)))
                    && isLeaderDownAt(action.at(), compiled.get())) {
                edits.add(Edit.ofDsim("workload[" + index + "].node=" + survivors.get(0)));
                edits.add(Edit.ofDsim("workload[" + index + "].else.running=" + survivors));
            }
        });
        return edits;
    }

    private static boolean isLeaderDownAt(Duration time, Scenario scenario) {
        return scenario.faults().entries().stream()
                .filter(entry -> entry.fault().kind().takesDown() && entry.at().compareTo(time) <= 0)
                .filter(entry -> entry.lasting()
                        .map(outage -> entry.at().plus(outage).compareTo(time) > 0)
                        .orElse(true))
                .anyMatch(entry -> entry.fault().targets().contains(new Target.Holders("leader")));
    }

    private static boolean allGroupsHave(Tree.Mapping scenario, String parameter, String value) {
        return scenario.mappingsIn("nodes").values().stream()
                .allMatch(group -> group.text("params", parameter).orElse("").equals(value));
    }

    /** Whether an edit has changed the value at a path, be it a part of the value or the entry around it. */
    private static boolean isEdited(Request request, String path) {
        return request.allEdits().stream()
                .anyMatch(edit -> edit.isWithin(path) || TreePath.contains(edit.path(), path));
    }
}
