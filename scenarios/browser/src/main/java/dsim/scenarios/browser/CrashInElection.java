package dsim.scenarios.browser;

import dsim.actor.Address;
import dsim.algorithms.election.protocol.Probing;
import dsim.algorithms.gcd.protocol.GcdBullyConfig;
import dsim.fault.FaultReport;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A crash that the reader has added to an election. A trial run shows what else the scenario needs, so that the crash
/// leads to a new leader.
///
/// @param trial the run with the crash as its last planned fault
record CrashInElection(RunResult trial, Duration at) {

    private static final String LEADER = "leader";

    /// How long the survivors take to notice the crash, as in the textbook's exercise.
    private static final Duration NOTICED_AFTER = Duration.ofSeconds(1);

    /// Runs a scenario with its new crash; empty if the scenario is invalid, or elects no leader.
    static Optional<CrashInElection> tryOut(ScenarioDraft withCrash, Duration at) {
        return withCrash
                .compile()
                .filter(CrashInElection::electsLeader)
                .map(scenario -> new CrashInElection(ScenarioRun.evaluate(scenario), at));
    }

    private static boolean electsLeader(Scenario scenario) {
        return scenario.algorithms().stream()
                .flatMap(algorithm -> algorithm.roles().stream())
                .anyMatch(role -> role.name().equals(LEADER));
    }

    static Duration electionAfter(Duration crash) {
        return crash.plus(NOTICED_AFTER);
    }

    /// Whether an entry of `workload` has the form of a [#neededElection].
    static boolean isAddedElection(Tree request) {
        return request instanceof Tree.Mapping keys
                && keys.text("do").equals(Optional.of("elect"))
                && keys.text("else", "running").equals(Optional.of("all"));
    }

    /// Whether a check fails or stays untested, as it does if the run ends too soon after the crash.
    boolean hasOpenChecks() {
        return trial.verdicts().stream().anyMatch(verdict -> verdict.isVacuous() || !verdict.holds());
    }

    private boolean endsWithLeader() {
        List<RoleChange> leaders = trial.roles().stream()
                .filter(change -> change.role().equals(LEADER))
                .toList();
        return !leaders.isEmpty() && !leaders.getLast().holders().isEmpty();
    }

    /// The members of a GCD's group have no action `elect`. If the run ends without a leader, these settings let them
    /// probe.
    Map<String, String> neededProbes() {
        Map<String, String> settings = new LinkedHashMap<>();
        for (Group group : trial.scenario().groups()) {
            if (group.program().config() instanceof GcdBullyConfig config
                    && config.probeAfter().isEmpty()
                    && !endsWithLeader()) {
                settings.put("nodes." + group.name() + ".params.probe-after", "");
            }
        }
        return settings;
    }

    /// The request with which a survivor starts an election, if no node probes the leader and the run ends without one.
    Optional<Tree> neededElection() {
        List<Group> groups = trial.scenario().groups();
        boolean lacksProbes = groups.stream()
                .allMatch(group -> group.program().config() instanceof Probing config
                        && config.probeEvery().isEmpty());
        if (!lacksProbes || endsWithLeader()) {
            return Optional.empty();
        }
        List<Address> hit = trial.ledger().lines().stream()
                .flatMap(line -> line.nodes().stream())
                .toList();
        List<Address> nodes = trial.scenario().nodes().toList();
        Address survivor =
                nodes.stream().filter(node -> !hit.contains(node)).findFirst().orElse(nodes.getFirst());
        return Optional.of(ScenarioDraft.value("{at: " + ValueTypes.text(electionAfter(at)) + ", do: elect, node: "
                + survivor.host() + ", else: {running: all}}"));
    }

    /// The reader may crash the leader before the scenario does. The scenario's crash then finds its node down, which
    /// must not make the run vacuous.
    ScenarioDraft excusingLaterCrashes(ScenarioDraft withCrash) {
        List<Tree> faults = new ArrayList<>(withCrash.list(FaultEdits.FAULTS));
        List<FaultReport.Line> effects = trial.ledger().lines();
        for (int i = 0; i < faults.size() - 1; i++) {
            if (faults.get(i) instanceof Tree.Mapping fault
                    && FaultEdits.isCrash(fault)
                    && effects.get(i).nodes().isEmpty()
                    && FaultEdits.timeOf(fault)
                            .filter(time -> time.compareTo(at) > 0)
                            .isPresent()) {
                fault.put(FaultEdits.MAY_BE_IDLE, fault.place(), ScenarioDraft.value("true"));
            }
        }
        return withCrash.withList(FaultEdits.FAULTS, faults);
    }
}
