package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.check.Verdict;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the cause of a failure while its scenario shrinks. A scenario is calm without its faults, the loss and duplicates of its
 * network, and the variations of its programs. If the original passes when it is calm, a smaller one has to pass too; otherwise it
 * may fail just because a node is missing.
 */
final class Cause {

    private static final String FAULTS = "faults";
    private static final ImmutableList<String> DISTURBANCES = ImmutableList.of("loss", "duplicate");

    private final Scenario original;
    private final TraceSink events;

    /** The failed checks of the calm scenarios, by their texts. */
    private final Map<String, Optional<ImmutableSet<String>>> failed = new HashMap<>();

    /** How many of the first faults remain in a calm scenario, since the check expects their effect. */
    private final int setting;

    private final ImmutableSet<String> failedAnyway;
    private final boolean isKnown;

    Cause(Shrinker.Failing first, TraceSink events) {
        this.original = first.result().scenario();
        this.events = events;
        String check = first.failure().check();
        boolean passesWithoutFaults = failedWhenCalm(first.draft(), 0)
                .map(checks -> !checks.contains(check))
                .orElse(false);
        this.setting = passesWithoutFaults ? 0 : first.plannedFaults();
        this.failedAnyway = failedWhenCalm(first.draft(), setting).orElse(ImmutableSet.of(check));
        this.isKnown = !failedAnyway.contains(check);
    }

    /** Whether the check passes in the calm original. */
    boolean isKnown() {
        return isKnown;
    }

    boolean isKeptBy(ScenarioDraft candidate) {
        return !isKnown
                || failedWhenCalm(candidate, setting)
                        .filter(failedAnyway::containsAll)
                        .isPresent();
    }

    /** Empty if the calm scenario cannot be run. */
    private Optional<ImmutableSet<String>> failedWhenCalm(ScenarioDraft draft, int faults) {
        ScenarioDraft calm = calm(draft, faults);
        return failed.computeIfAbsent(
                calm.text(),
                text -> Shrinker.tried(calm, scenario -> ScenarioRun.evaluate(scenario, events))
                        .map(result -> result.verdicts().stream()
                                .filter(verdict -> !verdict.holds())
                                .map(Verdict::name)
                                .collect(ImmutableSet.toImmutableSet())));
    }

    private ScenarioDraft calm(ScenarioDraft draft, int faults) {
        ScenarioDraft calm = Variations.without(draft, original)
                .withList(FAULTS, draft.list(FAULTS).stream().limit(faults).toList());
        List<Tree> links = draft.get("network", "links")
                .map(list -> ((Tree.Listing) list).items())
                .orElse(List.of());
        for (String key : DISTURBANCES) {
            if (draft.get("network", key).isPresent()
                    || draft.get("network", "preset").isPresent()) {
                calm = calm.with("network." + key, "0%");
            }
            for (int i = 0; i < links.size(); i++) {
                calm = calm.with("network.links[" + i + "]." + key, "0%");
            }
        }
        return calm;
    }
}
