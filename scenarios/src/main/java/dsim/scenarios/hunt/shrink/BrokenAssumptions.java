package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Quorum;
import dsim.algorithm.Tolerance;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.compile.faults.Assumptions;
import dsim.scenarios.hunt.Failure;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.trail.Causes;
import dsim.scenarios.run.trail.Disturbance;
import dsim.scenarios.run.trail.Disturbance.Noise;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the assumptions of algorithms that the faults of a run have broken before a check failed.
public final class BrokenAssumptions {

    private final Scenario scenario;
    private final Failure failure;
    private final Assumptions assumptions;
    private final List<ExpectationSpec> failed;
    private final List<FaultPeriod> faults;
    private final ImmutableSet<Address> nodes;

    private BrokenAssumptions(Assumptions assumptions, RunResult result, Failure failure) {
        this.scenario = result.scenario();
        this.failure = failure;
        this.assumptions = assumptions;
        this.failed = failure.claimIn(result).stream().toList();
        this.faults = FaultPeriod.in(result.ledger()).stream()
                .filter(fault -> fault.line().firedAtNanos().orElse(Long.MAX_VALUE) <= failure.atNanos())
                .toList();
        this.nodes = result.scenario().groupsThatRun(assumptions.group().algorithm()).stream()
                .flatMap(group -> group.addresses().stream())
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The broken assumptions as clauses, such as `no message is lost`, by the names of the algorithms. The excused
    /// kinds of faults break none.
    static ImmutableSetMultimap<String, String> of(RunResult result, Failure failure, Set<FaultKind> excused) {
        ImmutableSetMultimap.Builder<String, String> broken = ImmutableSetMultimap.builder();
        for (Assumptions each : Assumptions.of(result.scenario().groups())) {
            BrokenAssumptions ofGroup = new BrokenAssumptions(each, result, failure);
            ofGroup.faults.stream()
                    .filter(fault -> !excused.contains(fault.kind()))
                    .forEach(fault -> ofGroup.brokenBy(fault)
                            .ifPresent(clause -> broken.put(each.group().runs(), clause)));
        }
        return broken.build();
    }

    /// As [#of], but only for lost messages, and only for the algorithm whose own node has failed its check.
    static ImmutableSetMultimap<String, String> byLoss(RunResult result, Failure failure) {
        ImmutableSetMultimap.Builder<String, String> broken = ImmutableSetMultimap.builder();
        for (Assumptions each : Assumptions.of(result.scenario().groups())) {
            BrokenAssumptions ofGroup = new BrokenAssumptions(each, result, failure);
            if (ofGroup.losesMessages()
                    && ofGroup.hasFailedItself()
                    && !each.tolerates(FaultKind.LOSS, ofGroup.failed)) {
                broken.put(each.group().runs(), FaultKind.LOSS.words().absence());
            }
        }
        return broken.build();
    }

    private boolean losesMessages() {
        return Noise.of(scenario.network()).contains(Noise.LOSS)
                || faults.stream()
                        .anyMatch(fault -> fault.kind().toleratedAs() == FaultKind.LOSS
                                && fault.line().affected() > 0);
    }

    /// The assumptions of a server do not excuse a user's client that gives up after one lost message.
    private boolean hasFailedItself() {
        boolean isOwnNode = failure.nodes().isEmpty()
                ? scenario.algorithms().size() == 1
                : nodes.stream().map(Address::host).anyMatch(failure.nodes().getFirst()::equals);
        return isOwnNode && failed.stream().allMatch(assumptions::isJudgedBy);
    }

    /// The assumption to name for the causes of a failure, given the rerun that had only these causes.
    public static Optional<Causes.Assumption> byCauses(List<Disturbance> causes, RunResult rerun, Failure failure) {
        return Assumptions.of(rerun.scenario().groups()).stream()
                .map(each -> new BrokenAssumptions(each, rerun, failure))
                .filter(BrokenAssumptions::isConcerned)
                .flatMap(ofGroup -> ofGroup.brokenBy(causes)
                        .map(clause -> new Causes.Assumption(
                                ofGroup.assumptions.group().runs(), clause)))
                .findFirst();
    }

    /// A scenario may compare two algorithms. The assumptions of one algorithm do not excuse a failed check of the
    /// other.
    private boolean isConcerned() {
        if (FailureStory.isException(failure.check())) {
            return nodes.stream().map(Address::toString).anyMatch(failure.nodes()::contains);
        }
        return failed.stream().allMatch(assumptions::isJudgedBy)
                || faults.stream()
                        .anyMatch(fault -> !Collections.disjoint(fault.line().nodes(), nodes));
    }

    /// Crashes come last, because a lab's own crash often only sets the stage for the fault that the user has added.
    private Stream<String> brokenBy(List<Disturbance> causes) {
        Stream<String> byNoise = causes.stream()
                .filter(Noise.class::isInstance)
                .map(noise -> noise == Noise.LOSS ? FaultKind.LOSS : FaultKind.DUPLICATE)
                .filter(kind -> !assumptions.tolerates(kind, failed))
                .map(kind -> kind.words().absence());
        Stream<String> byFaults = faults.stream()
                .sorted(Comparator.comparing(fault -> fault.kind().takesDown()))
                .flatMap(fault -> brokenBy(fault).or(() -> brokenByEndlessCut(fault)).stream());
        return Stream.concat(lostQuorum(assumptions.group().algorithm()).stream(), Stream.concat(byNoise, byFaults));
    }

    private <C extends Record> Optional<String> lostQuorum(AlgorithmDefinition<C, ?, ?> algorithm) {
        if (faults.isEmpty() || !awaitsProgress()) {
            return Optional.empty();
        }
        return algorithm
                .quorum()
                .filter(quorum -> connectedAtFailure().stream()
                        .noneMatch(side -> quorum.isMetBy().test(scenario.deployment(algorithm), side)))
                .map(Quorum::clause);
    }

    /// For each node that was running when the check failed, the running nodes from which no partition separated it.
    private List<ImmutableSet<Address>> connectedAtFailure() {
        Set<Address> running = new LinkedHashSet<>(nodes);
        List<FaultPeriod> partitions = new ArrayList<>();
        for (FaultPeriod fault : faults) {
            boolean isInForce = fault.isInForceAt(failure.atNanos());
            if (fault.kind().effect() == FaultKind.Effect.STARTS_NODES) { // it may end a crash for only some nodes
                fault.line().nodes().stream().filter(nodes::contains).forEach(running::add);
            } else if (isInForce && fault.kind() == FaultKind.PARTITION) {
                partitions.add(fault);
            } else if (isInForce && fault.kind().halts()) {
                fault.line().nodes().forEach(running::remove);
            }
        }
        return running.stream()
                .map(node -> running.stream()
                        .filter(other -> partitions.stream().noneMatch(partition -> separates(partition, node, other)))
                        .collect(ImmutableSet.toImmutableSet()))
                .toList();
    }

    private static boolean separates(FaultPeriod partition, Address first, Address second) {
        int blockOfFirst = Iterables.indexOf(partition.line().parts(), block -> block.contains(first));
        int blockOfSecond = Iterables.indexOf(partition.line().parts(), block -> block.contains(second));
        return blockOfFirst >= 0 && blockOfSecond >= 0 && blockOfFirst != blockOfSecond;
    }

    private boolean awaitsProgress() {
        return failed.stream().anyMatch(claim -> Survivors.awaited(claim).isPresent());
    }

    /// An algorithm that declares a [Tolerance] promises to reach its goal only after a cut has ended.
    private Optional<String> brokenByEndlessCut(FaultPeriod fault) {
        boolean isBroken = fault.kind().cuts()
                && fault.to() == FaultPeriod.NEVER
                && !assumptions.tolerance().equals(Tolerance.ALL)
                && awaitsProgress();
        return isBroken ? Optional.of("a split network heals") : Optional.empty();
    }

    private Optional<String> brokenBy(FaultPeriod fault) {
        FaultKind kind = fault.kind().toleratedAs();
        Tolerance tolerance = assumptions.tolerance();
        if (kind.isRepair()) {
            return Optional.empty();
        } else if (!assumptions.tolerates(kind, failed)) {
            return Optional.of(kind.words().absence());
        } else if (!kind.takesDown()) {
            return tolerance
                    .timeout()
                    .filter(timeout -> longestWait(fault.entry()).compareTo(timeout) >= 0)
                    .map(timeout -> "answers arrive within " + ValueTypes.text(timeout));
        } else if (Collections.disjoint(fault.line().nodes(), nodes)) {
            return Optional.empty();
        } else if (downAt(fault.from()) > tolerance.downAtOnce()) {
            return Optional.of(
                    tolerance.downAtOnce() == 0
                            ? "none of its nodes crashes"
                            : "crashes hit at most " + Numbers.counted(tolerance.downAtOnce(), "node") + " at a time");
        }
        return Optional.of(tolerance.repair())
                .filter(repair -> fault.to() - fault.from() < repair.toNanos())
                .map(repair -> "a crashed node stays down for " + ValueTypes.text(repair));
    }

    /// The time that a fault may add to a request and its answer.
    private static Duration longestWait(FaultSchedule.Entry entry) {
        Fault fault = entry.fault();
        return switch (fault.kind().scope()) {
            case LINKS -> fault.addedLatency().multipliedBy(2);
            case MESSAGE -> fault.addedLatency();
            case NODES ->
                fault.kind().halts() ? entry.lasting().orElse(ChronoUnit.FOREVER.getDuration()) : Duration.ZERO;
        };
    }

    /// The number of nodes that are down at a time, or that have restarted so recently that the repair is not over.
    private long downAt(long nanos) {
        long repair = assumptions.tolerance().repair().toNanos();
        return faults.stream()
                .filter(fault -> fault.kind().takesDown() && fault.from() <= nanos && fault.to() > nanos - repair)
                .flatMap(fault -> fault.line().nodes().stream())
                .filter(nodes::contains)
                .distinct()
                .count();
    }
}
