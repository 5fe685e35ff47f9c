package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A copy is the same line, written to another place at the same moment. [Transcripts] explains the tables.
class CopiesTest {

    private final Transcripts transcripts;

    CopiesTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    private RunResult run(String steps, String rules, String check, String faults) throws IOException {
        return transcripts.run(steps, "watch: [" + rules + "]", "faults: [" + faults + "], expect: [{" + check + "}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1 & a.log 1, 2 & a.log 2                         | PASS
        a.log at noon: 1 & b.log 1 & 1, 2                | PASS
        1 & 2 & a.log 2 & a.log 1                        | PASS
        1 & 1 & a.log 1, 2                               | FAIL
        1 & a.log 1, 1 & b.log 1                         | FAIL
        a.log 1, a.log 2, b.log 1                        | FAIL
        a.log 1 & nap 0.001 & b.log 1, 2                 | FAIL
        a.log 1 & stall 0.1 & b.log 1, 2                 | PASS
        a.log 1 & stall 0.1, b.log 1, 2                  | FAIL
        1, 2, a.log 1 & a.log 2                          | VACUOUS
        a.log 1, a.log 2, 1 & 2                          | VACUOUS
        1, 1, a.log 1                                    | FAIL
        buffer a.log, 1, 2, a.log 1 & a.log 2            | PASS
        buffer a.log, 1, 2, a.log 1 & a.log 1            | FAIL
        buffer a.log & a.log 1, buffer b.log & b.log 1   | FAIL
        buffer a.log & buffer b.log, a.log 1, b.log 1, 2 | VACUOUS
        """)
    void findsAValueThatWasIssuedTwice(String steps, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "{line: '([0-9])', unique: $1}", "always: unique", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.log 1, b.log 2, c.log 1 / a.log 1, b.log 2 | FAIL
        a.log 1, b.log 2, c.log 1 / 1                | PASS
        1, 2, a.log 1 / 2                            | FAIL
        1, 2, a.log 1 & a.log 2 / 2                  | PASS
        buffer a.log, 1, 2, a.log 1 / 2              | PASS
        """)
    void takesTheLastStateWhereverItIsWritten(String steps, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "{line: '(.)', state: $1}", "finally: same-state", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.log in, a.log out, -, -, b.log in, b.log out / -, -, in, out | PASS
        a.log in, a.log out, -, b.log in, b.log out / -, -, in, -, out | FAIL
        in, out, -, a.log in & a.log out / -, -, in, -, out            | VACUOUS
        """)
    void followsALockThroughSeveralFiles(String steps, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(steps, "{line: in, acquire: a}, {line: out, release: a}", "always: mutual-exclusion", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        x & a.log x                   | FAIL
        a.log x & stall 0.1 & b.log x | FAIL
        a.log x, b.log x              | PASS
        """)
    void countsPrintedLines(String steps, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "", "finally: {prints: x, times: 2}", ""));
    }

    @Test
    void namesTheFileThatRepeatsAValue() throws IOException {
        RunResult result =
                run("a.log 1, a.log 2, b.log 1 & b.log 2", "{line: '(.)', unique: $1}", "always: unique", "");

        assertOutcome(Status.FAIL, result);
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("b.log"));
    }

    @Test
    void aPauseDoesNotSeparateALineFromItsCopy() throws IOException {
        assertOutcome(
                Status.PASS,
                run(
                        "1 & stall 0.1 & a.log 1, 2",
                        "{line: '(.)', unique: $1}",
                        "always: unique",
                        "{at: 1050ms, for: 5s, pause: p}"));
    }

    @Test
    void edition6TakesALaterLineForACopy() throws IOException {
        assertOutcome(
                Status.PASS,
                transcripts.run(
                        "a.log 1, 2, b.log 1",
                        "edition: 6, watch: [{line: '(.)', unique: $1}]",
                        "expect: [{always: unique}]"));
    }
}
