package dsim.scenarios;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import dsim.algorithm.Param;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Carries the values of {@link Field}s through the current reader, which knows records only: all values of a group or an action
 * travel as one text.
 */
@SuppressWarnings("deprecation") // adapts the deprecated types
final class PackedValues {

    private static final String KEY = "values";
    private static final ImmutableSet<String> OF_EVERY_ACTION = ImmutableSet.of("at", "do", "node");

    /** The parameters of a group, or the arguments of an action. */
    record Packed(
            @Param(value = "a mapping of values", absent = "none")
            Optional<String> values) {}

    private final Map<String, OptionalInt> groupSizes = new LinkedHashMap<>();

    /** Packs the values in a scenario that belong to these algorithms. */
    Tree.Mapping pack(Tree.Mapping scenario, Map<String, Algorithm<?, ?>> algorithms) {
        scenario.mappingsIn("nodes").forEach((name, group) -> {
            groupSizes.put(
                    name,
                    group.text("count").map(Ints::tryParse).map(OptionalInt::of).orElse(OptionalInt.empty()));
            if (algorithms.containsKey(group.text("run").orElse(""))
                    && group.value("params").orElse(null) instanceof Tree.Mapping params) {
                packExcept(params, ImmutableSet.of());
            }
        });
        ImmutableSet<String> actions = algorithms.values().stream()
                .flatMap(algorithm -> algorithm.actions().stream())
                .map(ActionKind::name)
                .collect(ImmutableSet.toImmutableSet());
        scenario.mappingsIn("workload").values().stream()
                .filter(action -> actions.contains(action.text("do").orElse("")))
                .forEach(action -> packExcept(action, OF_EVERY_ACTION));
        return scenario;
    }

    private static void packExcept(Tree.Mapping mapping, Set<String> kept) {
        Tree.Mapping packed = mapping.copy();
        kept.forEach(packed::remove);
        mapping.entries().keySet().retainAll(kept);
        mapping.put(KEY, mapping.place(), new Tree.Leaf(mapping.place(), FlowText.of(packed), true));
    }

    /**
     * The values of fields, with their defaults.
     *
     * @throws IllegalArgumentException if one is unknown, missing or invalid
     */
    Values read(List<Field<?>> fields, Packed packed) {
        Diagnostics found = new Diagnostics();
        Scope scope = new Scope(found, ResourceLoader.empty(), Optional.empty());
        groupSizes.forEach((name, size) -> scope.declare(name, Optional.of(size), ImmutableSet.of(), Optional.empty()));
        Tree.Mapping given = (Tree.Mapping) ScenarioDraft.value(packed.values().orElse("{}"));
        Parameters parameters = Parameters.of().and(Lists.transform(fields, Field::parameter));
        parameters.refuseUnknown(given, scope, "parameter");
        return parameters
                .read(given, scope)
                .filter(values -> found.isClean())
                .map(Values::new)
                .orElseThrow(() -> new IllegalArgumentException(
                        String.join(" ", Lists.transform(found.problems(), Diagnostic::sentence))));
    }
}
