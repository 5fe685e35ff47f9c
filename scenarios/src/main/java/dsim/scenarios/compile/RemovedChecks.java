package dsim.scenarios.compile;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.scenarios.compile.expect.ExpectationsFormat;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The checks with `as-written: true` that were removed from a scenario, because an option or another file has changed
/// it. A record contains the scenario without these checks, so its replay does not judge them either.
///
/// @param checks the condition or the metric of each check, such as `messages.sent` or `leader-agreed within 6s`
/// @param isShipped whether the scenario came with dsim. Its limits only pin the unchanged scenario, so a short answer
///     does not mention them
public record RemovedChecks(ImmutableSet<String> checks, boolean isShipped) {

    public static final String KEY = ExpectationsFormat.AS_WRITTEN_KEY;
    public static final RemovedChecks NONE = new RemovedChecks(ImmutableSet.of(), false);

    /// The starting value for a shipped scenario, before any change.
    public static final RemovedChecks SHIPPED = new RemovedChecks(ImmutableSet.of(), true);

    private static final String EXPECT = "expect";

    /// The keys that describe the simulated system. A check that holds as written must hold with any seed.
    private static final ImmutableList<String> OF_SYSTEM =
            ImmutableList.of("stop", "ties", "network", "nodes", "faults", ScenarioFormat.CHAOS, "workload");

    private static final ImmutableList<String> SUBJECTS =
            ImmutableList.of("always", "eventually", "finally", "sometimes", "metric", "linearizable");

    /// Removes the checks that no longer apply from a changed scenario. A check that was changed too is meant for the
    /// new system.
    static RemovedChecks removeFrom(Tree.Mapping changed, Tree.Mapping written) {
        boolean isSame = OF_SYSTEM.stream()
                .allMatch(key -> changed.value(key)
                        .map(FlowText::of)
                        .equals(written.value(key).map(FlowText::of)));
        return isSame ? NONE : remove(changed, written, _ -> true);
    }

    /// Removes the marked limits of metrics, for a run that ends at another time than written. The end does not move
    /// deadlines.
    static RemovedChecks removeFinalValues(Tree.Mapping changed, Tree.Mapping written) {
        return remove(changed, written, check -> check.value("metric").isPresent());
    }

    private static RemovedChecks remove(
            Tree.Mapping changed, Tree.Mapping written, Predicate<Tree.Mapping> isAffected) {
        if (!(changed.value(EXPECT).orElse(null) instanceof Tree.Listing checks)) {
            return NONE;
        }
        List<String> before =
                written.mappingsIn(EXPECT).values().stream().map(FlowText::of).toList();
        List<Tree.Mapping> removed = changed.mappingsIn(EXPECT).values().stream()
                .filter(isAffected.and(RemovedChecks::isMarked))
                .filter(check -> before.contains(FlowText.of(check)))
                .toList();
        checks.items().removeAll(removed);
        return new RemovedChecks(
                removed.stream().flatMap(check -> name(check).stream()).collect(ImmutableSet.toImmutableSet()), false);
    }

    /// Whether an entry of `expect` holds only as written.
    public static boolean isMarked(Tree check) {
        return check instanceof Tree.Mapping keys
                && Ascii.equalsIgnoreCase(keys.text(KEY).orElse(""), "true");
    }

    /// The name includes the deadline, because another check may still demand the same condition without a deadline.
    private static Optional<String> name(Tree.Mapping check) {
        String deadline = check.text("within").map(time -> " within " + time).orElse("");
        return SUBJECTS.stream()
                .flatMap(key -> check.value(key).stream())
                .findFirst()
                .map(subject -> FlowText.of(subject) + deadline);
    }

    /// Keeps only the checks that a scenario does not contain.
    public RemovedChecks missingIn(Tree.Mapping scenario) {
        ImmutableSet<String> present = scenario.mappingsIn(EXPECT).values().stream()
                .filter(RemovedChecks::isMarked)
                .flatMap(check -> name(check).stream())
                .collect(ImmutableSet.toImmutableSet());
        return new RemovedChecks(Sets.difference(checks, present).immutableCopy(), isShipped);
    }

    public RemovedChecks and(RemovedChecks other) {
        return new RemovedChecks(Sets.union(checks, other.checks).immutableCopy(), isShipped || other.isShipped);
    }
}
