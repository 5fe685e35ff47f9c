package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Tolerance;
import dsim.fault.plan.FaultPeriod;
import dsim.network.DropReason;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.ProgramSettings;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps enough nodes for a correct program to recover from the faults. If only the crashed leader were left, no
/// program could elect another. Many protocols need a majority, so a majority of each group, and of the nodes that the
/// failed check judges, has to keep running. Each group also keeps a node that the faults have spared, because a mended
/// client may turn to that server. While the network is cut, it is unknown which nodes could still help each other, so
/// all of them stay.
final class Survivors {

    private static final ImmutableSet<String> LOSSES =
            ImmutableSet.of(DropReason.LOSS.toString(), DropReason.CUT.toString());

    private final ScenarioShrinker.Failing failing;
    private final Set<String> judged;
    private final Set<String> halted = new HashSet<>();

    /// The nodes that were halted at some time, or at either end of a lost message.
    private final Set<String> hit = new HashSet<>();

    Survivors(Candidates search) {
        failing = search.best();
        judged = failing.failure().claimIn(failing.result()).flatMap(Survivors::awaited).stream()
                .flatMap(check -> failing.original().groups().stream().filter(group -> judges(check, group)))
                .flatMap(group -> namesIn(group).stream())
                .collect(ImmutableSet.toImmutableSet());
        if (!judged.isEmpty() && !search.faults().isEmpty()) {
            search.repeat(this::follow);
        }
    }

    /// The check of an expectation that fails if something does not happen.
    static Optional<Check<?>> awaited(ExpectationSpec claim) {
        return claim.isOfSafety() ? Optional.empty() : claim.judgedCheck();
    }

    private static boolean judges(Check<?> check, Group group) {
        if (group.program().config() instanceof ProgramSettings program) {
            return CheckKind.of(check).neededFact().map(program::has).orElse(true);
        }
        return group.algorithm().name().equals(check.algorithm().name());
    }

    private void follow(TraceEvent event) {
        String node = event.node().host();
        if (event.timeNanos() <= failing.failure().atNanos()) {
            if (event.kind() == Kind.CRASH || event.kind() == Kind.PAUSE) {
                halted.add(node);
                hit.add(node);
            } else if (event.kind() == Kind.DROP && LOSSES.contains(event.reason())) {
                hit.add(node);
                hit.add(event.peer().host());
            } else if (event.kind() == Kind.START || event.kind() == Kind.RESUME) {
                halted.remove(node);
            }
        }
    }

    /// Whether some remaining nodes are enough to recover by the time at which the check fails.
    boolean areAmong(List<String> left) {
        if (judged.isEmpty() || failing.result().scenario().faults().entries().isEmpty()) {
            return true;
        } else if (declaresLimits()) {
            return keepsRunning(1, judged, left);
        }
        Stream<Set<String>> teams = Stream.concat(
                Stream.of(judged), failing.original().groups().stream().map(Survivors::namesIn));
        return !isCut()
                && teams.allMatch(team -> keepsRunning(team.size() / 2 + 1, team, left)
                        && keepsRunning(1, Sets.difference(team, hit), left));
    }

    /// Algorithms that declare their limits are kept within them by [BrokenAssumptions].
    private boolean declaresLimits() {
        return failing.original().groups().stream()
                .noneMatch(group -> group.algorithm()
                        .tolerance(group.program().config(), group.size())
                        .equals(Tolerance.ALL));
    }

    private boolean isCut() {
        return FaultPeriod.in(failing.result().ledger()).stream()
                .anyMatch(fault -> fault.kind().cuts()
                        && fault.isInForceAt(failing.failure().atNanos()));
    }

    /// Whether so many nodes of a team are left running, or else all that were running before.
    private boolean keepsRunning(int count, Set<String> team, List<String> left) {
        Set<String> running = Sets.difference(team, halted);
        return left.stream().filter(running::contains).count()
                >= Math.min(
                        count,
                        failing.nodes().stream().filter(running::contains).count());
    }

    private static Set<String> namesIn(Group group) {
        return group.addresses().stream().map(Address::host).collect(ImmutableSet.toImmutableSet());
    }
}
