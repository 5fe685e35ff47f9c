package dsim.scenarios.cli.help;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.cli.help.HelpIndex.Sort;
import dsim.scenarios.cli.help.HelpIndex.Word;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HelpIndexTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private static final HelpIndex WORDS = new HelpIndex(REGISTRY);

    private static final Pattern GROUP = Pattern.compile("\\w+: \\{run: ([a-z-]+)([^{}]|\\{[^{}]*})*}");

    private static final Pattern NAMED_GROUP = Pattern.compile("(\\w+): \\{run: .*params: \\{\\w+: \\1}");

    static Stream<Word> words() {
        return Arrays.stream(Sort.values()).flatMap(sort -> WORDS.words(sort).stream());
    }

    @ParameterizedTest
    @MethodSource("words")
    @Tag("proof")
    void containsValidExamples(Word word) {
        for (String algorithm : word.algorithms().isEmpty() ? ImmutableList.of("bully") : word.algorithms()) {
            String yaml = scenario(word, algorithm);

            String problems =
                    new ScenarioReader(REGISTRY).read("example.yaml", yaml).problemReport();

            boolean needsAValue = word.example().contains("...") || problems.contains("' is missing: ");
            assertTrue(problems.isEmpty() || needsAValue, () -> yaml + problems);
        }
    }

    /** The groups in the example of an algorithm but its last one: its nodes may need them, unless a parameter names them. */
    private static String others(String name) {
        AlgorithmDefinition<?, ?, ?> algorithm = REGISTRY.algorithm(name).orElseThrow();
        return algorithm.isServer() || NAMED_GROUP.matcher(algorithm.example()).find()
                ? ""
                : GROUP.matcher(algorithm.example())
                        .results()
                        .filter(group -> !group.group(1).equals(name)
                                || algorithm.example().indexOf("run: " + name, group.end()) >= 0)
                        .map(group -> group.group() + ", ")
                        .collect(Collectors.joining());
    }

    private static String scenario(Word word, String algorithm) {
        String stop = "stop: {at: 30s}\n";
        return switch (word.sort()) {
            case ALGORITHM -> stop + word.example() + "\n";
            case PARAMETER ->
                stop + "nodes: {" + others(algorithm) + "p: {run: " + algorithm + ", count: 7, " + word.example()
                        + "}}\n";
            default ->
                stop + "nodes: {" + others(algorithm) + "p: {run: " + algorithm + ", count: 7}}\n" + word.example()
                        + "\n";
        };
    }
}
