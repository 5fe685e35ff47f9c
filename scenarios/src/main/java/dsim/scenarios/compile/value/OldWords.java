package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;
import java.util.Set;

/// The words that stored scenarios may contain, but that no help shows and no command offers as an option.
public final class OldWords {

    private static final ImmutableSet<String> WITH_DIALECT =
            ImmutableSet.of("gcd", "gcd-member", "gcd-client", "gcd-bully", "gcd-nonsense");
    private static final ImmutableSet<String> BITCOIN = ImmutableSet.of("bitcoin-client", "bitcoin-peer");

    private static final ImmutableList<Word> TABLE = ImmutableList.of(
            new RenamedFault("double", "duplicate"),
            new RenamedParameter("gossip-seed", "tell-after", "report-after"),
            new KeptParameter(ImmutableSet.of("chang-roberts"), "probe-every"),
            new KeptParameter(WITH_DIALECT, "join-verb"),
            new KeptParameter(WITH_DIALECT, "hello-verb"),
            new KeptParameter(WITH_DIALECT, "election-verb"),
            new KeptParameter(WITH_DIALECT, "ok-verb"),
            new KeptParameter(WITH_DIALECT, "coordinator-verb"),
            new KeptParameter(WITH_DIALECT, "probe-verb"),
            new KeptParameter(WITH_DIALECT, "asking", Optional.of("as-the-term")),
            new KeptParameter(WITH_DIALECT, "answering", Optional.of("as-the-term")),
            new KeptParameter(WITH_DIALECT, "announcing", Optional.of("as-the-term")));

    /// A row of the table.
    private interface Word {

        /// Changes a scenario so that today's formats can read it.
        void replaceIn(Tree.Mapping scenario);

        default boolean isParameter(String algorithm, String name) {
            return false;
        }
    }

    /// A kind of fault. A check may name it too, as the event after which its time runs.
    private record RenamedFault(String old, String current) implements Word {
        @Override
        public void replaceIn(Tree.Mapping scenario) {
            scenario.mappingsIn("faults").values().forEach(fault -> rename(fault, old, current));
            for (Tree.Mapping check : scenario.mappingsIn("expect").values()) {
                if (check.text("after").equals(Optional.of(old))) {
                    check.put(
                            "after", check.keyPlace("after"), new Tree.Leaf(check.valuePlace("after"), current, false));
                }
            }
        }
    }

    private record RenamedParameter(String algorithm, String old, String current) implements Word {
        @Override
        public void replaceIn(Tree.Mapping scenario) {
            paramsOf(ImmutableSet.of(algorithm), scenario).forEach(params -> rename(params, old, current));
        }
    }

    /// A parameter that has no successor with the same effect, so the algorithms still read it.
    ///
    /// @param absent an old value that means the same as leaving the parameter out
    private record KeptParameter(ImmutableSet<String> algorithms, String key, Optional<String> absent) implements Word {

        KeptParameter(ImmutableSet<String> algorithms, String key) {
            this(algorithms, key, Optional.empty());
        }

        @Override
        public void replaceIn(Tree.Mapping scenario) {
            for (Tree.Mapping params : paramsOf(algorithms, scenario)) {
                if (absent.isPresent() && params.text(key).equals(absent)) {
                    params.remove(key);
                }
            }
        }

        @Override
        public boolean isParameter(String algorithm, String name) {
            return algorithms.contains(algorithm) && key.equals(name);
        }
    }

    private OldWords() {}

    /// Replaces the old words of a scenario before it is read. Every value keeps its position in the source.
    public static void replace(Tree.Mapping scenario) {
        TABLE.forEach(word -> word.replaceIn(scenario));
    }

    /// The parameters that the help shows and that commands offer as options: users set them, and they are not old.
    public static ImmutableList<Parameter<?>> currentParameters(AlgorithmDefinition<?, ?, ?> algorithm) {
        return ConfigSchema.of(algorithm.config()).setByUsers().stream()
                .filter(parameter ->
                        TABLE.stream().noneMatch(word -> word.isParameter(algorithm.name(), parameter.name())))
                .collect(ImmutableList.toImmutableList());
    }

    private static ImmutableList<Tree.Mapping> paramsOf(Set<String> algorithms, Tree.Mapping scenario) {
        return scenario.mappingsIn("nodes").values().stream()
                .filter(group -> algorithms.contains(group.text("run").orElse("")))
                .flatMap(group -> group.mapping("params").stream())
                .collect(ImmutableList.toImmutableList());
    }

    /// Renames a key. If both spellings occur, the later one counts, because overrides come after the values of the
    /// file.
    private static void rename(Tree.Mapping mapping, String old, String current) {
        ImmutableList<String> keys = ImmutableList.copyOf(mapping.entries().keySet());
        if (keys.indexOf(old) > keys.indexOf(current)) {
            mapping.put(current, mapping.keyPlace(old), mapping.value(old).orElseThrow());
        }
        mapping.remove(old);
    }

    /// Further algorithms whose checks and metrics a scenario of these algorithms may name.
    public static ImmutableList<AlgorithmDefinition<?, ?, ?>> sharingNames(
            Set<AlgorithmDefinition<?, ?, ?>> running, AlgorithmRegistry registry) {
        return running.stream().anyMatch(algorithm -> BITCOIN.contains(algorithm.name()))
                ? BITCOIN.stream()
                        .flatMap(name -> registry.algorithm(name).stream())
                        .collect(ImmutableList.toImmutableList())
                : ImmutableList.of();
    }
}
