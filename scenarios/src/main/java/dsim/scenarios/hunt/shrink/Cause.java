package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.check.Verdict;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.EventBudget;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Keeps the cause of a failure while its scenario shrinks. A scenario is calm without its faults, the loss and
/// duplicates of its network, and the variations of its programs. If the original passes when it is calm, a smaller one
/// has to pass too; otherwise it may fail just because a node is missing.
final class Cause {

    private static final String FAULTS = "faults";
    private static final ImmutableList<String> DISTURBANCES = ImmutableList.of("loss", "duplicate");

    private final Scenario original;
    private final TraceSink events;

    /// The failed checks of the calm scenarios, by their texts.
    private final Map<String, Optional<ImmutableSet<String>>> failed = new HashMap<>();

    /// How many of the first faults remain in a calm scenario, since the check expects their effect.
    private final int setting;

    /// The faults whose effect the check may be waiting for, as text. Without them it would fail for another reason.
    private final ImmutableList<String> awaited;

    private final ImmutableSet<String> failedAnyway;
    private final boolean isKnown;

    /// The events of the original run, or of its calm version if faults have silenced a part of the original.
    private long usualEvents;

    Cause(ScenarioShrinker.Failing first, TraceSink events) {
        this.original = first.result().scenario();
        this.events = events;
        this.usualEvents = first.result().events();
        String check = first.failure().check();
        boolean passesWithoutFaults = failedWhenCalm(first.draft(), 0, this::runUnlimited)
                .map(checks -> !checks.contains(check))
                .orElse(false);
        this.setting = passesWithoutFaults ? 0 : first.plannedFaults();
        this.awaited = faults(first.draft()).stream()
                .limit(awaited(first, passesWithoutFaults))
                .collect(ImmutableList.toImmutableList());
        this.failedAnyway =
                failedWhenCalm(first.draft(), setting, this::runUnlimited).orElse(ImmutableSet.of(check));
        this.isKnown = !failedAnyway.contains(check);
    }

    /// How many of the first faults have to stay. A checker is written for the planned ones, and may be unfair with
    /// others.
    private static int awaited(ScenarioShrinker.Failing first, boolean passesWithoutFaults) {
        if (!passesWithoutFaults && waits(first)) {
            return first.plannedFaults() > 0 ? first.plannedFaults() : Integer.MAX_VALUE;
        }
        return first.failure().isOfChecker(first.result()) ? first.plannedFaults() : 0;
    }

    /// Whether the failed check asks for something that only the scenario's author knows the occasion of, such as a
    /// line.
    private static boolean waits(ScenarioShrinker.Failing failing) {
        return failing.failure().claimIn(failing.result()).stream()
                .anyMatch(claim -> claim instanceof ExpectationSpec.Sometimes
                        || (claim.isGoal()
                                && CheckKind.of(claim.judgedCheck().orElseThrow())
                                        .awaitsOutput()));
    }

    private static List<String> faults(ScenarioDraft draft) {
        return Lists.transform(draft.list(FAULTS), FlowText::of);
    }

    boolean hasAwaitedFaults(ScenarioDraft candidate) {
        return faults(candidate).containsAll(awaited);
    }

    /// Whether the check passes in the calm original.
    boolean isKnown() {
        return isKnown;
    }

    boolean isKeptBy(ScenarioDraft candidate) {
        return !isKnown
                || failedWhenCalm(candidate, setting, calm -> new SimulatedRun(calm, events, budget()).evaluate())
                        .filter(failedAnyway::containsAll)
                        .isPresent();
    }

    /// A listener that stops the run of a smaller scenario if it has far more events than the original.
    EventBudget budget() {
        return EventBudget.farAbove(usualEvents);
    }

    private RunResult runUnlimited(Scenario calm) {
        RunResult run = new SimulatedRun(calm, events).evaluate();
        usualEvents = Math.max(usualEvents, run.events());
        return run;
    }

    /// The checks that fail in the calm scenario, or that an exception cuts short; empty if the calm scenario cannot be
    /// run.
    private Optional<ImmutableSet<String>> failedWhenCalm(
            ScenarioDraft draft, int faults, Function<Scenario, RunResult> run) {
        ScenarioDraft calm = calm(draft, faults);
        return failed.computeIfAbsent(
                calm.text(),
                _ -> Candidates.tried(calm, run)
                        .map(result -> result.verdicts().stream()
                                .filter(verdict -> !verdict.holds()
                                        || (verdict.isVacuous()
                                                && result.thrown().isPresent()))
                                .map(Verdict::name)
                                .collect(ImmutableSet.toImmutableSet())));
    }

    private ScenarioDraft calm(ScenarioDraft draft, int faults) {
        return withoutNoise(Variations.without(draft, original)
                .withList(FAULTS, draft.list(FAULTS).stream().limit(faults).toList()));
    }

    /// A scenario without the random loss and duplicates of its network.
    static ScenarioDraft withoutNoise(ScenarioDraft draft) {
        ScenarioDraft calm = draft;
        List<Tree> links = draft.get("network", "links")
                .map(list -> ((Tree.Listing) list).items())
                .orElse(List.of());
        for (String key : DISTURBANCES) {
            if (draft.get("network", "preset").isPresent()) {
                calm = calm.with("network." + key, "0%");
            } else if (draft.get("network", key).isPresent()) {
                calm = calm.with("network." + key, "");
            }
            for (int i = 0; i < links.size(); i++) {
                calm = calm.with("network.links[" + i + "]." + key, "0%");
            }
        }
        return calm;
    }
}
