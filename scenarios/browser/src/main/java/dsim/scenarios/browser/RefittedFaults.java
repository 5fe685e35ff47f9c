package dsim.scenarios.browser;

import static dsim.scenarios.browser.FaultEdits.FAULTS;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The reader's changes of the faults, made again after other nodes or inputs have changed the scenario's own plan. A
/// removed fault stays removed, and an added fault stays if it still fits.
///
/// @param settings all settings of the next run
/// @param dropped the added faults that the next run lacks
record RefittedFaults(ImmutableMap<String, String> settings, ImmutableList<String> dropped) {

    /// Compiles the scenario with some settings; empty if they are invalid.
    interface Compiler extends Function<Map<String, String>, Optional<ParseResult>> {}

    /// The difference between the scenario's own faults and the reader's list.
    ///
    /// @param planned the scenario's own faults
    /// @param removed positions in that list
    private record Difference(List<String> planned, List<Integer> removed, List<Tree> added) {

        static Difference between(ParseResult plan, ParseResult edited) {
            List<String> planned = FaultEdits.identities(faultsOf(plan));
            List<String> named = FaultEdits.identities(FaultEdits.withNamedNodes(plan));
            List<Tree> added = new ArrayList<>(faultsOf(edited));
            List<Integer> removed = new ArrayList<>();
            for (int i = 0; i < planned.size(); i++) {
                List<String> left = FaultEdits.identities(added);
                int place = Math.max(left.indexOf(planned.get(i)), left.indexOf(named.get(i)));
                if (place < 0) {
                    removed.add(i);
                } else {
                    added.remove(place);
                }
            }
            return new Difference(planned, removed, added);
        }

        /// The faults of a new plan that the reader has not removed.
        ///
        /// @param hasSameOrigin whether the same options have made both plans, so that only times and nodes may differ
        List<Tree> keptOf(List<Tree> plan, boolean hasSameOrigin) {
            List<String> gone = removed.stream().map(planned::get).toList();
            List<String> texts = FaultEdits.identities(plan);
            boolean isByPosition = hasSameOrigin && plan.size() == planned.size();
            List<Tree> kept = new ArrayList<>();
            for (int i = 0; i < plan.size(); i++) {
                if (!(isByPosition ? removed.contains(i) : gone.contains(texts.get(i)))) {
                    kept.add(plan.get(i));
                }
            }
            return kept;
        }
    }

    /// Refits the faults.
    ///
    /// @param before the settings of the run on the screen
    /// @param after the wanted settings. If they lack `faults`, the added faults are dropped
    static RefittedFaults of(
            Compiler compiler, ParseResult base, Map<String, String> before, Map<String, String> after) {
        Map<String, String> settings = withoutFaultEdits(after);
        Optional<ParseResult> oldPlan = compiler.apply(withoutFaultEdits(before));
        Optional<ParseResult> newPlan = compiler.apply(settings);
        if (oldPlan.isEmpty() || newPlan.isEmpty()) { // running the scenario reports what is wrong
            return new RefittedFaults(ImmutableMap.copyOf(after), ImmutableList.of());
        }
        Difference own =
                Difference.between(oldPlan.get(), compiler.apply(before).orElseThrow());
        List<Tree> planned = faultsOf(newPlan.get());
        List<Tree> kept = own.keptOf(planned, faultOptions(before).equals(faultOptions(after)));
        if (kept.size() < planned.size()) {
            ScenarioDraft draft = newPlan.get().draft().orElseThrow();
            settings.put(
                    FAULTS,
                    FaultEdits.withoutIdleRestarts(draft, kept).stream()
                            .map(FlowText::of)
                            .collect(Collectors.joining(", ", "[", "]")));
        }
        ImmutableList.Builder<String> dropped = ImmutableList.builder();
        for (Tree added : own.added()) {
            String fault = FlowText.of(added);
            if (!after.containsKey(FAULTS) || !addIfValid(fault, settings, compiler, base)) {
                dropped.add(fault);
            }
        }
        return new RefittedFaults(ImmutableMap.copyOf(settings), dropped.build());
    }

    private static boolean addIfValid(String fault, Map<String, String> settings, Compiler compiler, ParseResult base) {
        Map<String, String> longer = new LinkedHashMap<>(settings);
        compiler.apply(settings).ifPresent(present -> longer.putAll(new FaultEdits(present, base).add(fault)));
        boolean isValid = compiler.apply(longer).isPresent();
        if (isValid) {
            settings.putAll(longer);
        }
        return isValid;
    }

    private static List<Tree> faultsOf(ParseResult scenario) {
        return scenario.draft().orElseThrow().list(FAULTS);
    }

    /// Adding the faults again also brings back their elections and their later end.
    private static Map<String, String> withoutFaultEdits(Map<String, String> settings) {
        Map<String, String> others = new LinkedHashMap<>(settings);
        others.keySet()
                .removeIf(key -> key.equals(FAULTS) || key.equals(FaultEdits.WORKLOAD) || key.startsWith("stop."));
        return others;
    }

    private static Map<String, String> faultOptions(Map<String, String> settings) {
        return Maps.filterKeys(
                settings,
                key -> ShortOption.named(key).filter(ShortOption::isFault).isPresent());
    }
}
