package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A run's report states a formula for exactly those elections that meet its conditions. The expected statements were
/// worked out on paper for five nodes.
class ElectionStatementsTest {

    private static final Pattern NUMBER =
            Pattern.compile("\\b([a-z]) = (\\d+)|: ([^:=]+) = (\\d+)|(?:from|to|mean) ([\\d.]+) \\(");

    /// The last column lists the variables, the formula and the total of each statement.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully | 10ms  |    | 2s p2        | n=5 d=3 d(d + 1) + n − 1=16
        bully | 10ms  | p5 | 2s p2        | n=5 d=3 d² + n − 1=13
        bully | 10ms  | p4 | 2s p2        |
        ring  | 10ms  |    | 2s p2        | n=5 2n=10
        ring  | 10ms  | p5 | 2s p2        | f=1 n=5 2n − f=9
        ring  | 10ms  |    | 2s [p1,p3]   | k=2 n=5 k(2n)=20
        ring  | 10ms  | p5 | 2s [p1,p3]   | k=2 f=1 n=5 k(2n − f)=18
        ring  | 10ms  |    | 2s p2, 2.5s p3 | n=5 2n=10; n=5 2n=10
        ring  | 10ms  |    | 2s [p1,p3], 2.5s p3 | k=2 n=5 k(2n)=20; n=5 2n=10
        ring  | 10ms  | p5 | 2s p2, 3.5s p3 | f=1 n=5 2n − f=9; f=1 n=5 2n − f=9
        ring  | 10ms  | p5 | 2s [p1,p3], 3.5s p3 |
        ring  | 499ms |    | 2s p2        | n=5 2n=10
        ring  | 500ms |    | 2s p2        |
        ring  | 700ms |    | 2s p2        |
        chang-roberts | 10ms | | 2s p     | n=5 sum of distances to the next higher + n=14; 14 20 16.4
        chang-roberts | 10ms | | 2s p2    |
        """)
    void coverOnlyTheElectionsOfTheTextbook(
            String algorithm, String latency, @Nullable String crashed, String starts, @Nullable String expected) {
        String waits = algorithm.equals("chang-roberts") ? "" : ", answer-within: 1s, coordinator-within: 1h";
        String yaml = """
                stop: {at: 1min}
                network: {latency: %s}
                nodes: {p: {run: %s, count: 5, params: {initial-leader: highest, probe-every: never%s}}}
                faults: [%s]
                workload: [%s]
                """.formatted(
                        latency,
                        algorithm,
                        waits,
                        crashed == null ? "" : "{at: 1s, crash: " + crashed + "}",
                        starts.replaceAll("([\\d.]+s) (\\[.*?]|\\w+)", "{at: $1, do: elect, node: $2}"));

        RunResult run = ScenarioRun.of(new ScenarioReader(ChangedScenario.REGISTRY)
                .read("five.yaml", yaml)
                .orThrow());

        assertEquals(
                expected == null ? "" : expected,
                run.theory().stream().map(ElectionStatementsTest::numbersOf).collect(Collectors.joining("; ")),
                run.theory()::toString);
    }

    private static String numbersOf(String statement) {
        return NUMBER.matcher(statement)
                .results()
                .map(found -> found.group(5) != null
                        ? found.group(5)
                        : found.group(1) != null
                                ? found.group(1) + "=" + found.group(2)
                                : found.group(3) + "=" + found.group(4))
                .collect(Collectors.joining(" "));
    }
}
