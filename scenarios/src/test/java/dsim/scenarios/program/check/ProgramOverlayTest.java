package dsim.scenarios.program.check;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The links that rules read from lines. [Transcripts] explains the steps.
class ProgramOverlayTest {

    private final Transcripts transcripts;

    ProgramOverlayTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    private RunResult run(String steps, int edition, String faults) throws IOException {
        return transcripts.run(
                steps,
                "edition: " + edition
                        + ", watch: [{line: '^add (.*)', link: $1}, {line: '^drop (.*)', unlink: $1}, {line: '<([0-9]+)>', link: $1}]",
                "faults: [" + faults + "]");
    }

    private static void assertLinks(int expected, RunResult result) {
        assertThat(result.metrics())
                .hasEntrySatisfying(
                        "overlay.edges", edges -> assertThat(edges.value()).hasValue(expected));
    }

    /// Only p2 and p3 are neighbours, so no link is left when they crash. The number 4 is a degree.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        add []                                                                                  | 7 | 0 | false
        add [('127.0.0.1', 6002, 4), ('127.0.0.1', 6003, 4)]                                    | 7 | 2 | false
        add [{'ip': 'localhost', 'port': 6002, 'degree': 4}, {'ip': 'localhost', 'port': 6003}] | 7 | 2 | false
        add p2 and p3                                                                           | 7 | 2 | false
        add {2, 3}                                                                              | 7 | 2 | false
        met <6002> and <6003>                                                                   | 7 | 2 | false
        met <6002> and <6003>                                                                   | 5 | 1 | false
        add [2, 3, 4] & drop [6002, 6004]                                                       | 7 | 1 | false
        add {6002: 4, 6003: 4}                                                                  | 7 | 2 | false
        add [(6002, 4), (6003, 4)]                                                              | 7 | 2 | false
        add {'p2': 4}                                                                           | 7 | 1 | false
        add {6002=4}                                                                            | 7 | 1 | false
        add (2, 4)                                                                              | 7 | 0 | true
        add [6002, 4]                                                                           | 7 | 0 | true
        add {2: 4}                                                                              | 7 | 0 | true
        add 2 with degree 4                                                                     | 7 | 0 | true
        add [7001, 7002]                                                                        | 7 | 0 | true
        """)
    void findsEveryNeighbourButNoDegree(String lines, int edition, int links, boolean warns) throws IOException {
        String steps = lines.replace(",", "\\,") + " / - / - / -";
        RunResult result = run(steps, edition, "");

        assertLinksUnlessOneIsLost(links, warns, result);
        assertThat(result.warnings().stream().anyMatch(warning -> warning.contains("link: ")))
                .as("%s", result.warnings())
                .isEqualTo(warns);
        assertLinksUnlessOneIsLost(0, warns, run(steps, edition, "{at: 5s, crash: [p2, p3]}"));
    }

    private static void assertLinksUnlessOneIsLost(int links, boolean isLost, RunResult result) {
        assertThat(result.metrics())
                .hasEntrySatisfying(
                        "overlay.edges",
                        edges -> assertThat(edges.value())
                                .isEqualTo(isLost ? OptionalDouble.empty() : OptionalDouble.of(links)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        - / add 1                   | ``                           | 1
        -, drop 2 / add 1           | ``                           | 0
        -, drop 2 / add 1, -, add 1 | ``                           | 1
        add 2, drop 2 / add 1       | ``                           | 1
        add 2, drop 2, drop 2 / add 1 | ``                         | 1
        add 2, drop 2 / add 1, drop 1 | ``                         | 0
        add 2, drop 2 / -           | ``                           | 0
        - / add 1, exit 0           | ``                           | 0
        - / add 1                   | {at: 5s, crash: p2}          | 0
        - / add 1                   | {at: 5s, for: 1s, crash: p2} | 0
        """)
    void keepsOnlyTheCurrentLinksOfRunningPeers(String steps, String faults, int links) throws IOException {
        assertLinks(links, run(steps, 7, faults));
    }
}
