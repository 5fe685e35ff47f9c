package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Deployment;
import dsim.algorithm.Deployment.ClientAction;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithm.MetricDefinition;
import dsim.check.Trigger;
import dsim.fault.FaultSchedule;
import dsim.network.Link;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.sim.TieBreaking;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One experiment: nodes, network, faults, workload and expectations. Scenarios with equal content are equal,
/// independent of their source.
///
/// @param name the name of its file without `.yaml`
/// @param question the question that the experiment answers; may be empty
/// @param expected the expected answer, written before the first run; may be empty
/// @param seed the random seed
/// @param stop the stop conditions
/// @param ties the order of simultaneous events
/// @param network the network between the nodes
/// @param groups the groups of nodes, in the order of the file
/// @param faults the planned faults
/// @param chaos additional random faults
/// @param workload the client requests, in the order of the file
/// @param claims the expectations
/// @param measures the metrics to report
/// @param sweep the parameters of a sweep; ignored by a single run
public record Scenario(
        String name,
        String question,
        String expected,
        Seed seed,
        Stop stop,
        TieBreaking ties,
        NetworkPlan network,
        ImmutableList<Group> groups,
        FaultSchedule faults,
        Optional<Chaos> chaos,
        ImmutableList<PlannedAction> workload,
        ImmutableList<ExpectationSpec> claims,
        ImmutableList<MetricDefinition> measures,
        Optional<Sweep> sweep) {

    /// The supported version of the file format.
    public static final int FORMAT = 1;

    /// Compiles the text of a scenario.
    public interface Compiler {

        /// Implements [Scenario#parse].
        Scenario parse(String yaml);
    }

    /// The scenario that a text describes, as a scenario file does. It can run all algorithms on the class path, and
    /// Java files, whose paths start in the working directory.
    ///
    /// @param yaml the content of a scenario file; unless it states a name, it is named `scenario`
    /// @throws IllegalArgumentException if anything is wrong; the message reports all errors with their positions
    public static Scenario parse(String yaml) {
        return ServiceLoader.load(Compiler.class, Scenario.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .parse(yaml);
    }

    /// The distinct algorithms of the groups, in the order of the groups.
    public ImmutableList<AlgorithmDefinition<?, ?, ?>> algorithms() {
        return groups.stream()
                .<AlgorithmDefinition<?, ?, ?>>map(Group::algorithm)
                .distinct()
                .collect(ImmutableList.toImmutableList());
    }

    /// The nodes of all groups, in the order of the file. Internal: may change in any release.
    public Stream<Address> nodes() {
        return nodes(_ -> true);
    }

    /// The nodes of some groups, in the order of the file. Internal: may change in any release.
    public Stream<Address> nodes(Predicate<Group> isWanted) {
        return groups.stream().filter(isWanted).flatMap(group -> group.addresses().stream());
    }

    /// Whether a run starts programs, which have the rights of the user.
    public boolean hasPrograms() {
        return groups.stream().anyMatch(Group::runsPrograms);
    }

    /// Whether the random faults are a storm.
    public boolean hasStorm() {
        return chaos.filter(Chaos::isStorm).isPresent();
    }

    /// The groups whose nodes run an algorithm, in the order of the file.
    public ImmutableList<Group> groupsThatRun(AlgorithmDefinition<?, ?, ?> algorithm) {
        return groups.stream()
                .filter(group -> group.algorithm().equals(algorithm))
                .collect(ImmutableList.toImmutableList());
    }

    /// The part of this scenario that concerns an algorithm which at least one group runs.
    public <C extends Record> Deployment<C> deployment(AlgorithmDefinition<C, ?, ?> algorithm) {
        ImmutableList<NodeGroup<C>> running = groupsThatRun(algorithm).stream()
                .map(group -> new NodeGroup<>(
                        group.name(),
                        algorithm.config().cast(group.program().config()),
                        group.addresses(),
                        group.identity() instanceof Identity.ByPosition,
                        group.up(),
                        group.down()))
                .collect(ImmutableList.toImmutableList());
        Set<Address> nodes = workload.isEmpty()
                ? ImmutableSet.of()
                : running.stream().flatMap(group -> group.nodes().stream()).collect(ImmutableSet.toImmutableSet());
        Stream<Link> special =
                network.rules().stream().map(rule -> rule.change().of(network.base()));
        return new Deployment<>(
                running,
                workload.stream()
                        .filter(action -> action.nodes().stream().anyMatch(nodes::contains))
                        .map(action -> new ClientAction(action.at(), action.message(), action.nodes()))
                        .collect(ImmutableList.toImmutableList()),
                faults,
                Stream.concat(Stream.of(network.base()), special)
                        .collect(ImmutableSet.toImmutableSet())
                        .asList(),
                groups.stream()
                        .filter(group -> !group.algorithm().equals(algorithm))
                        .map(group -> group.program().config())
                        .collect(ImmutableList.toImmutableList()),
                network::link);
    }

    /// This scenario with another seed.
    public Scenario withSeed(Seed other) {
        return with(other, stop, faults, chaos, workload, claims);
    }

    /// This scenario with other planned faults.
    public Scenario withFaults(FaultSchedule others) {
        return with(seed, stop, others, chaos, workload, claims);
    }

    /// This scenario with other client requests.
    public Scenario withWorkload(ImmutableList<PlannedAction> actions) {
        return with(seed, stop, faults, chaos, actions, claims);
    }

    /// This scenario with another network and other groups. Internal: may change in any release.
    public Scenario withTopology(NetworkPlan newNetwork, ImmutableList<Group> newGroups) {
        return new Scenario(
                name,
                question,
                expected,
                seed,
                stop,
                ties,
                newNetwork,
                newGroups,
                faults,
                chaos,
                workload,
                claims,
                measures,
                sweep);
    }

    /// The number of nodes that have not started by a time. Internal: may change in any release.
    public long nodesStartingAfter(Duration time) {
        return groups.stream()
                .flatMap(Group::startTimes)
                .filter(start -> start.compareTo(time) > 0)
                .count();
    }

    /// This scenario with an earlier end. Later faults and client requests are omitted.
    public Scenario until(Duration end) {
        boolean isCut = stop.isCut()
                || Stream.concat(
                                faults.entries().stream().map(FaultSchedule.Entry::at),
                                workload.stream().map(PlannedAction::at))
                        .anyMatch(at -> at.compareTo(end) > 0);
        return with(
                seed,
                new Stop(Optional.of(end), stop.maxEvents(), Optional.empty(), isCut),
                new FaultSchedule(faults.entries().stream()
                        .filter(fault -> fault.at().compareTo(end) <= 0)
                        .collect(ImmutableList.toImmutableList())),
                chaos,
                workload.stream()
                        .filter(action -> action.at().compareTo(end) <= 0)
                        .collect(ImmutableList.toImmutableList()),
                claims);
    }

    /// This scenario with the random faults of its seed listed after the planned faults, to which they
    /// [give way][FaultSchedule.Entry#isRandom]. The deadline of an `eventually` does not begin before the random
    /// faults are over.
    public Scenario withDrawnFaults() {
        if (chaos.isEmpty()) {
            return this;
        }
        Chaos random = chaos.get();
        FaultSchedule drawn = random.draw(seed);
        FaultSchedule own =
                new FaultSchedule(ImmutableList.copyOf(Iterables.filter(faults.entries(), fault -> !fault.isAdded())));
        if (random.edition() == 1 && random.isStorm()) {
            drawn = FirstEditionStorm.beside(own, drawn);
        } else if (random.keepsToAssumptions()) {
            drawn = DownLimit.applyAll(this, drawn);
        }
        // Without planned faults, there is nothing to give way to, and the end of the random faults is simply the calm.
        boolean givesWay = random.edition() > 1 && !faults.entries().isEmpty();
        if (givesWay && random.isStorm() && !own.entries().isEmpty()) {
            drawn = Storm.sometimesWithoutCrashes(drawn, seed);
        }
        return with(
                seed,
                stop,
                faults.and(givesWay ? givingWay(drawn) : drawn),
                Optional.empty(),
                workload,
                claims.stream().map(claim -> moved(claim, !givesWay)).collect(ImmutableList.toImmutableList()));
    }

    private static FaultSchedule givingWay(FaultSchedule drawn) {
        return new FaultSchedule(drawn.entries().stream()
                .map(fault -> fault.drawn(/* givesWay= */ true, fault.waitForSend()))
                .collect(ImmutableList.toImmutableList()));
    }

    /// This scenario with the requests of its seed, after the written ones, in place of the patterns of its workload.
    public Scenario withDrawnRequests() {
        return withWorkload(Stream.concat(
                        workload.stream().filter(action -> !action.isPattern()),
                        drawRequests().stream().map(PlannedAction.Drawn::action))
                .collect(ImmutableList.toImmutableList()));
    }

    /// The requests that the patterns of the workload give for this seed, sorted by time. Each pattern has its own
    /// stream.
    public ImmutableList<PlannedAction.Drawn> drawRequests() {
        List<PlannedAction> patterns =
                workload.stream().filter(PlannedAction::isPattern).toList();
        List<PlannedAction.Drawn> drawn = new ArrayList<>();
        AtomicLong unique = new AtomicLong();
        for (int i = 0; i < patterns.size(); i++) {
            PlannedAction pattern = patterns.get(i);
            drawn.addAll(pattern.generator()
                    .orElseThrow()
                    .draw(pattern, StreamKey.of(seed, "workload").with(i), unique::incrementAndGet));
        }
        stop.at()
                .ifPresent(
                        end -> drawn.removeIf(request -> request.action().at().compareTo(end) > 0));
        return ImmutableList.sortedCopyOf(
                Comparator.comparing(request -> request.action().at()), drawn);
    }

    private Scenario with(
            Seed newSeed,
            Stop newStop,
            FaultSchedule newFaults,
            Optional<Chaos> newChaos,
            ImmutableList<PlannedAction> newWorkload,
            ImmutableList<ExpectationSpec> newClaims) {
        return new Scenario(
                name,
                question,
                expected,
                newSeed,
                newStop,
                ties,
                network,
                groups,
                newFaults,
                newChaos,
                newWorkload,
                newClaims,
                measures,
                sweep);
    }

    private static ExpectationSpec moved(ExpectationSpec claim, boolean toCalm) {
        if (claim instanceof ExpectationSpec.Eventually eventually
                && !eventually.after().equals(Trigger.CALM)) {
            String says = eventually.says().contains("{value}")
                    ? ""
                    : eventually.says(); // its time would count from elsewhere
            return new ExpectationSpec.Eventually(
                    eventually.check(), eventually.within(), toCalm ? Trigger.CALM : eventually.after(), says);
        }
        return claim;
    }
}
