package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import dsim.actor.Address;
import dsim.algorithm.Tolerance;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.compile.Assumptions;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.schema.Quantity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds the assumptions of algorithms that the faults of a run have broken before a check failed. */
final class BrokenAssumptions {

    private final Assumptions assumptions;
    private final List<ExpectationSpec> failed;
    private final List<FaultPeriod> faults;
    private final ImmutableSet<Address> nodes;

    private BrokenAssumptions(Assumptions assumptions, RunResult result, Failure failure) {
        this.assumptions = assumptions;
        this.failed = failure.claimIn(result).stream().toList();
        this.faults = FaultPeriod.in(result.ledger()).stream()
                .filter(fault -> fault.line().firedAtNanos().orElse(Long.MAX_VALUE) <= failure.atNanos())
                .toList();
        this.nodes = result.scenario().groupsThatRun(assumptions.group().algorithm()).stream()
                .flatMap(group -> group.addresses().stream())
                .collect(ImmutableSet.toImmutableSet());
    }

    /** The broken assumptions as clauses, such as {@code no message is lost}, by the names of the algorithms. */
    static ImmutableSetMultimap<String, String> of(RunResult result, Failure failure) {
        ImmutableSetMultimap.Builder<String, String> broken = ImmutableSetMultimap.builder();
        for (Assumptions each : Assumptions.of(result.scenario().groups())) {
            BrokenAssumptions ofGroup = new BrokenAssumptions(each, result, failure);
            ofGroup.faults.forEach(fault -> ofGroup.brokenBy(fault)
                    .ifPresent(clause -> broken.put(each.group().runs(), clause)));
        }
        return broken.build();
    }

    private Optional<String> brokenBy(FaultPeriod fault) {
        FaultKind kind = FaultWords.general(fault.kind());
        Tolerance tolerance = assumptions.tolerance();
        if (kind == FaultKind.RESTART || kind == FaultKind.HEAL) {
            return Optional.empty();
        } else if (!assumptions.tolerates(kind, failed)) {
            return Optional.of(FaultWords.absence(kind));
        } else if (!kind.takesDown()) {
            return tolerance
                    .timeout()
                    .filter(timeout -> longestWait(fault.entry()).compareTo(timeout) >= 0)
                    .map(timeout -> "answers arrive within " + text(timeout));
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
                .map(repair -> "a crashed node stays down for " + text(repair));
    }

    /** The time that a fault may add to a request and its answer. */
    private static Duration longestWait(FaultSchedule.Entry entry) {
        if (entry.fault() instanceof Fault.OfLinks links) {
            return links.delay().multipliedBy(2);
        } else if (entry.fault() instanceof Fault.DelayMessage delay) {
            return delay.by();
        }
        return entry.fault() instanceof Fault.Pause
                ? entry.lasting().orElse(ChronoUnit.FOREVER.getDuration())
                : Duration.ZERO;
    }

    /** The number of nodes that are down at a time, or that have restarted so recently that the repair is not over. */
    private long downAt(long nanos) {
        long repair = assumptions.tolerance().repair().toNanos();
        return faults.stream()
                .filter(fault -> fault.kind().takesDown() && fault.from() <= nanos && fault.to() > nanos - repair)
                .flatMap(fault -> fault.line().nodes().stream())
                .filter(nodes::contains)
                .distinct()
                .count();
    }

    private static String text(Duration duration) {
        return Quantity.DURATION.text(duration.toNanos());
    }
}
