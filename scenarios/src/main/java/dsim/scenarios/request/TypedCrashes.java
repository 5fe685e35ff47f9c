package dsim.scenarios.request;

import com.google.common.collect.Range;
import dsim.actor.Address;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The values of `--crash` in the textbook's exercise. [CoordinatorCrash] states the rules.
final class TypedCrashes {

    private static final String LEADER = "leader";

    private final Scenario planned;
    private final List<ShortFault> crashes;
    private final FaultSchedule.Entry labsCrash;
    private final PlannedAction election;

    /// The word by which the lab's crash names the coordinator.
    private final String labsTarget;

    private final String coordinator;
    private final boolean hasProbes;
    private final boolean hasRestart;

    /// Whether another process may lead by the time of the second crash, after a probe or a restart.
    private final boolean mayHaveSuccessor;

    /// Compares the crashes of a request with the lab's plan.
    ///
    /// @param planned has the lab's crash as its first fault
    /// @param listedCoordinator the coordinator among the processes of `--ids`
    TypedCrashes(Request request, Scenario planned, Optional<String> listedCoordinator) {
        Tree.Mapping tree = request.tree();
        this.planned = planned;
        this.crashes = RunLength.faults(request.allEdits()).stream()
                .filter(fault -> fault.option() == ShortOption.CRASH)
                .map(crash -> crash.renamed(word -> NodeNumbers.name(word, tree)))
                .toList();
        this.labsCrash = planned.faults().entries().getFirst();
        this.election = planned.workload().getFirst();
        this.labsTarget = labsCrash.fault().targets().getFirst() instanceof Target.Nodes nodes
                ? nodes.addresses().getFirst().host()
                : LEADER;
        this.coordinator = listedCoordinator.orElse(labsTarget);
        this.hasProbes = !CoordinatorCrash.allGroupsHave(tree, "probe-every", "never");
        this.hasRestart = crashes.stream().anyMatch(crash -> crash.lasting().isPresent());
        this.mayHaveSuccessor = hasProbes
                || (hasRestart && crashes.size() > 1 && !CoordinatorCrash.allGroupsHave(tree, "answer-within", "1s"));
    }

    boolean replaceLabsCrash() {
        return crashes.stream().anyMatch(crash -> makesLabsCrashIdle(crash) || isMadeIdle(crash));
    }

    /// Nobody leads yet at 0 s. A restart at the time of the lab's crash comes after that crash.
    private boolean makesLabsCrashIdle(ShortFault crash) {
        return Range.open(Duration.ZERO, labsCrash.at()).contains(FaultPlan.begin(crash))
                && (crash.nodes().contains(coordinator) || crash.nodes().contains(LEADER))
                && (crash.lasting().isEmpty() || FaultPlan.end(crash).compareTo(labsCrash.at()) >= 0)
                && stillMeansCoordinator(labsTarget);
    }

    private boolean isMadeIdle(ShortFault crash) {
        Duration begin = FaultPlan.begin(crash);
        return begin.compareTo(labsCrash.at()) >= 0
                && begin.compareTo(election.at()) < 0
                && crash.nodes().stream().allMatch(this::stillMeansCoordinator);
    }

    private boolean stillMeansCoordinator(String word) {
        return word.equals(LEADER) ? !mayHaveSuccessor : word.equals(coordinator);
    }

    /// The process that has to start the election, unless the user has chosen a starter.
    Address starter() {
        Address usual = election.nodes().getFirst();
        boolean isGone =
                crashesBeforeElection(usual).anyMatch(crash -> crash.lasting().isEmpty());
        boolean beginsOtherwise = hasProbes || hasRestart;
        if (!isGone || (beginsOtherwise && !replaceLabsCrash())) {
            return usual;
        }
        return planned.nodes()
                .filter(node -> !node.host().equals(coordinator))
                .filter(node -> crashesBeforeElection(node).findAny().isEmpty())
                .findFirst()
                .orElse(usual);
    }

    private Stream<ShortFault> crashesBeforeElection(Address node) {
        return crashes.stream()
                .filter(crash -> crash.nodes().contains(node.host()))
                .filter(crash -> FaultPlan.begin(crash).compareTo(election.at()) <= 0);
    }
}
