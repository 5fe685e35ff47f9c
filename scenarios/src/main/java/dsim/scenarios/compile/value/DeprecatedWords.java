package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;
import java.util.Set;

/** Replaces the deprecated words of a scenario before it is read, so that the formats know the current words only. */
public final class DeprecatedWords {

    private static final ImmutableSet<String> WITH_DIALECT =
            ImmutableSet.of("gcd", "gcd-member", "gcd-client", "gcd-bully", "gcd-nonsense");
    private static final ImmutableList<String> SHAPES = ImmutableList.of("asking", "answering", "announcing");
    private static final ImmutableSet<String> BITCOIN = ImmutableSet.of("bitcoin-client", "bitcoin-peer");

    private DeprecatedWords() {}

    /** Changes the tree. Every value keeps its position in the source. */
    public static void replace(Tree.Mapping scenario) {
        scenario.mappingsIn("nodes").values().forEach(DeprecatedWords::replaceInGroup);
        scenario.mappingsIn("faults").values().forEach(fault -> rename(fault, "double", "duplicate"));
        for (Tree.Mapping check : scenario.mappingsIn("expect").values()) {
            if (has(check, "after", "double")) {
                check.put(
                        "after", check.keyPlace("after"), new Tree.Leaf(check.valuePlace("after"), "duplicate", false));
            }
        }
    }

    private static void replaceInGroup(Tree.Mapping group) {
        String algorithm = group.text("run").orElse("");
        if (!(group.value("params").orElse(null) instanceof Tree.Mapping params)) {
            return;
        }
        if (algorithm.equals("gossip-seed")) {
            rename(params, "tell-after", "report-after");
        } else if (WITH_DIALECT.contains(algorithm)) {
            SHAPES.stream().filter(shape -> has(params, shape, "as-the-term")).forEach(params::remove);
        }
    }

    private static boolean has(Tree.Mapping mapping, String key, String text) {
        return mapping.text(key).equals(Optional.of(text));
    }

    /**
     * Renames a deprecated key. If both spellings occur, the later one counts, because overrides come after the values
     * of the file.
     */
    private static void rename(Tree.Mapping mapping, String deprecated, String current) {
        ImmutableList<String> keys = ImmutableList.copyOf(mapping.entries().keySet());
        if (keys.indexOf(deprecated) > keys.indexOf(current)) {
            mapping.put(
                    current,
                    mapping.keyPlace(deprecated),
                    mapping.value(deprecated).orElseThrow());
        }
        mapping.remove(deprecated);
    }

    /** Further algorithms whose checks and metrics a scenario of these algorithms may name. */
    public static ImmutableList<AlgorithmDefinition<?, ?, ?>> sharingNames(
            Set<AlgorithmDefinition<?, ?, ?>> running, AlgorithmRegistry registry) {
        return running.stream().anyMatch(algorithm -> BITCOIN.contains(algorithm.name()))
                ? BITCOIN.stream()
                        .flatMap(name -> registry.algorithm(name).stream())
                        .collect(ImmutableList.toImmutableList())
                : ImmutableList.of();
    }
}
