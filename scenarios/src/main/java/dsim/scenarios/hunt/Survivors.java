package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Tolerance;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.watch.FactCheck;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps enough nodes for a correct program to recover from a crash. If only the crashed leader were left, no program could elect
 * another. Many protocols need a majority, so a majority of the nodes that the failed check judges has to keep running.
 */
final class Survivors {

    private final Shrinker.Failing failing;
    private final Set<String> judged;
    private final Set<String> down = new HashSet<>();
    private boolean hasCrash;

    Survivors(Candidates search) {
        failing = search.best();
        judged = failing.failure().claimIn(failing.result()).flatMap(Survivors::awaited).stream()
                .flatMap(check -> failing.original().groups().stream().filter(group -> judges(check, group)))
                .flatMap(group -> group.addresses().stream())
                .map(Address::host)
                .collect(ImmutableSet.toImmutableSet());
        if (!judged.isEmpty()
                && search.faults().stream()
                        .anyMatch(entry -> entry.fault().kind().takesDown())) {
            search.repeat(this::follow);
        }
    }

    /** The check of an expectation that fails if something does not happen. */
    private static Optional<Check<?>> awaited(ExpectationSpec claim) {
        if (claim instanceof ExpectationSpec.Eventually eventually) {
            return Optional.of(eventually.check());
        } else if (claim instanceof ExpectationSpec.Sometimes sometimes) {
            return Optional.of(sometimes.check());
        }
        return claim instanceof ExpectationSpec.Finally last ? Optional.of(last.check()) : Optional.empty();
    }

    private static boolean judges(Check<?> check, Group group) {
        Object condition = check.definition().condition();
        if (group.program().config() instanceof ProgramSettings program) {
            return !(condition instanceof FactCheck facts) || program.has(facts.fact());
        }
        return group.algorithm().name().equals(check.algorithm().name());
    }

    private void follow(TraceEvent event) {
        String node = event.node().host();
        if (event.timeNanos() <= failing.failure().atNanos() && judged.contains(node)) {
            if (event.kind() == Kind.CRASH) {
                hasCrash = true;
                down.add(node);
            } else if (event.kind() == Kind.START) {
                down.remove(node);
            }
        }
    }

    /** Whether enough of some remaining nodes are running when the check fails. */
    boolean areAmong(List<String> left) {
        // Algorithms that declare their limits are kept within them by BrokenAssumptions.
        boolean knowsLimits = failing.original().groups().stream()
                .noneMatch(group -> group.algorithm()
                        .tolerance(group.program().config(), group.size())
                        .equals(Tolerance.ALL));
        return !hasCrash
                || running(left) >= Math.min(running(failing.nodes()), knowsLimits ? 1 : judged.size() / 2 + 1);
    }

    private long running(List<String> nodes) {
        return nodes.stream()
                .filter(node -> judged.contains(node) && !down.contains(node))
                .count();
    }
}
