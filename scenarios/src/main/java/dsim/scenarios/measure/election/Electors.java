package dsim.scenarios.measure.election;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.RoleDefinition;
import dsim.algorithms.election.protocol.Probing;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.schema.Scope;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/// The groups of a scenario that elect a leader, without servers such as a GCD.
record Electors(ImmutableList<Group> groups) {
    static final String ROLE = "leader";
    static final String CHECK = "leader-agreed";
    static final String METRIC = "election.messages";

    static Electors of(Scenario scenario) {
        return new Electors(scenario.groups().stream().filter(Electors::elects).collect(toImmutableList()));
    }

    private static boolean elects(Group group) {
        return group.program().config() instanceof ProgramSettings program
                ? program.has(WatchRule.Key.LEADER)
                : roleOf(group.algorithm()).isPresent();
    }

    private static Optional<RoleDefinition> roleOf(AlgorithmDefinition<?, ?, ?> algorithm) {
        return Scope.find(algorithm.roles(), RoleDefinition::name, ROLE);
    }

    /// The group whose size the study varies.
    Group largest() {
        return Collections.max(groups, Comparator.comparingInt(Group::size));
    }

    ImmutableSet<Address> nodes() {
        return groups.stream().flatMap(group -> group.addresses().stream()).collect(ImmutableSet.toImmutableSet());
    }

    boolean hasPrograms() {
        return groups.stream().anyMatch(Group::runsPrograms);
    }

    /// Says why nobody has noticed the leader's crash, if the nodes could probe their leader and none does. Has no full
    /// stop.
    Optional<String> adviceOnProbes() {
        boolean lacksProbes = groups.stream()
                .allMatch(group -> group.program().config() instanceof Probing config
                        && config.probeEvery().isEmpty());
        return lacksProbes
                ? Optional.of(
                        "No node notices the leader's crash, because no node probes the leader. " + Probing.ADVICE)
                : Optional.empty();
    }

    /// How long an election must be quiet to be over. Programs get longer, because dsim cannot see their timeouts.
    Duration patience() {
        return Duration.ofSeconds(hasPrograms() ? 10 : 1);
    }

    /// How long the study waits for an election after the end of its scenario.
    Duration overtime() {
        return Duration.ofMinutes(hasPrograms() ? 1 : 5);
    }

    /// The algorithm that judges the election. The role and the check of programs also cover the actors that elect with
    /// them.
    AlgorithmDefinition<?, ?, ?> algorithm() {
        return hasPrograms() ? ProgramAlgorithm.ALGORITHM : largest().algorithm();
    }

    RoleDefinition role() {
        return roleOf(algorithm()).orElseThrow();
    }

    Optional<MetricDefinition> metric() {
        return Scope.find(algorithm().metrics(), MetricDefinition::name, METRIC);
    }

    Optional<Check<?>> agreement() {
        return agreementOf(algorithm());
    }

    private static <C extends Record> Optional<Check<?>> agreementOf(AlgorithmDefinition<C, ?, ?> algorithm) {
        return Scope.find(algorithm.checks(), CheckDefinition::name, CHECK).map(check -> new Check<>(algorithm, check));
    }
}
