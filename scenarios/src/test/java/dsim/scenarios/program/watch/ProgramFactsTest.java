package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which facts count as evidence, and which cause a verdict names. [Transcripts] explains the steps.
class ProgramFactsTest {

    private final Transcripts transcripts;

    ProgramFactsTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        is 3  | is me | $1    | 7 | FAIL | p1 follows 3, which was p3
        hello | is me | other | 7 | FAIL | p1 has named no leader since p3 went down
        hello | is me | other | 2 | PASS | p2 leads
        hello | wins  | $1    | 7 | FAIL | no node leads, but p1 follows 3
        is 2  | is me | other | 7 | PASS | p2 leads
        """)
    void aFollowerHasToNameTheSuccessorOfACrashedLeader(
            String later, String claim, String name, int edition, Status expected, String cause) throws IOException {
        RunResult result = transcripts.run(
                "is 3, @ 5 & " + later + " / is 3, @ 5 & is me / is me",
                "edition: %d, watch: [{line: %s, leader: self}, {line: 'is ([0-9])', leader: %s}]"
                        .formatted(edition, claim, name),
                "faults: [{at: 3s, crash: leader}], expect: [{finally: leader-agreed}]");

        assertOutcome(expected, result);
        assertThat(result.verdicts().getFirst().explanation()).contains(cause);
    }

    /// p2 has the id 20, and p1 has the id 10. p1 leads when it crashes at 4.5 s.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        is 20, -, is me / is me, none, -, -, is me / is 20               | $1    | ``                               | PASS
        is 20, -, is me / is me / is 20                                  | $1    | `, {at: 2s, for: 4s, pause: p2}` | PASS
        is 20, -, is me / is me / is 20                                  | other | `, {at: 2s, for: 4s, pause: p2}` | PASS
        is 20, -, is me / is me / none, @ 7 & is 20                      | $1    | `, {at: 2s, for: 4s, pause: p2}` | PASS
        none, -, is me / none, is me, none, -, is me / is 20             | $1    | ``                               | VACUOUS
        is me / none, -, -, -, is me / is 10, is 20, @ 6 & none & is 20  | $1    | ``                               | VACUOUS
        none, -, is me / is me / none, -, -, is 20                       | $1    | `, {at: 2s, for: 4s, pause: p2}` | VACUOUS
        none, -, -, is me / is me, -, none, -, is me / is 20, is 10      | $1    | ``                               | VACUOUS
        none, is 10, is me / is me, -, none, -, is me / is 20, is 10     | $1    | ``                               | VACUOUS
        none, is me / is me / is 20, -, is 10                            | $1    | ``                               | VACUOUS
        @ 2.1 & is me / is me, @ 2.2 & is 10, @ 5 & is me / is 20, is 10, @ 6 & is 20 | $1 | ``                     | PASS
        @ 4.4 & is me / is me / is 20, @ 4.6 & is 10, @ 9.5 & is 10      | $1    | ``                               | VACUOUS
        is me / none, is me / is 10, -, is 20                            | $1    | ``                               | PASS
        is 10 & is me / is 10, @ 6 & is 20 & is me / is 10, @ 7 & is 20  | $1    | ``                               | PASS
        is 20, -, is me / is me, none, is 10, -, is me / is 20, -, is 10 | $1    | ``                               | FAIL
        is 20, -, is me / is me, none, -, -, is me / is 20, -, -, is 10  | $1    | ``                               | FAIL
        is me / none, -, -, -, is me / is 10, @ 6 & is 10                | $1    | ``                               | FAIL
        none, -, is me / is me / is 20 / none, -, -, -, is me            | other | `, {at: 2s, pause: p2}`          | FAIL
        is me / none, -, -, -, is me / is 10                             | $1    | ``                               | FAIL
        is me / is 10, -, -, -, is me / is 10, @ 6 & none & is 10        | $1    | ``                               | FAIL
        is me / none, is me, -, is 10, is me / none, -, is 10            | $1    | ``                               | FAIL
        """)
    void aFollowerMayMissALeaderThatComesAndGoes(String steps, String name, String pause, Status expected)
            throws IOException {
        RunResult result = transcripts.run(
                steps,
                "watch: [{line: is me, leader: self}, {line: none, leader: none}, {line: 'is ([0-9]+)', leader: " + name
                        + "}]",
                "faults: [{at: 4.5s, crash: p1}" + pause + "], expect: [{finally: leader-agreed}]");

        assertOutcome(expected, result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        got\tx & a.log 12:00 got x                  | 7 | PASS | once
        got\tx & a.log 12:00 got x                  | 2 | FAIL | and again
        got\tx & a.log got x & got\tx & a.log got x | 7 | FAIL | ('got\tx') and again
        """)
    void aLineOnTheScreenAndInALogIsOneFact(String steps, int edition, Status expected, String cause)
            throws IOException {
        RunResult result = transcripts.run(
                steps,
                "edition: " + edition + ", watch: [{line: 'got\\s(.)', deliver: $1}]",
                "expect: [{finally: exactly-once}]");

        assertOutcome(expected, result);
        assertThat(result.verdicts().getFirst().explanation()).contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        deliver: $2                | always: same-order                         | VACUOUS | no two nodes
        deliver: $2, op: $1        | always: same-order                         | FAIL    | delivered y
        deliver: $2, op: $1        | finally: exactly-once                      | PASS    | 2 threads
        decide: v, key: $2, op: $1 | always: agreement                          | PASS    | ``
        begin: get, key: $2        | linearizable: map                          | VACUOUS | were answered, but no read
        leader: other              | always: at-most-one-leader                 | VACUOUS | no node ever led
        id: $1                     | eventually: {prints: A}, after: crash      | VACUOUS | there was no crash
        id: $1                     | at: end, metric: election.messages, min: 1 | VACUOUS | it was 0
        id: $1                     | at: end, metric: election.messages, max: 0 | PASS    | ``
        """)
    void checksNeedSomethingToCompare(String facts, String check, Status expected, String cause) throws IOException {
        RunResult result = transcripts.run(
                "A x & A y & B y & B x & exit 0",
                "watch: [{line: '(.) (.)', " + facts + "}]",
                "expect: [{" + check + "}]");

        assertOutcome(expected, result);
        assertThat(result.verdicts().getFirst().explanation()).contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        chose   v1 / chose v2       | always: agreement                    | FAIL    | ('chose   v1')
        chose v1 / chose v2, exit 1 | always: agreement                    | FAIL    | ('chose v2')
        chose v1 / chose v1, exit 1 | always: agreement                    | PASS    | ``
        chose v1 / exit 1           | always: agreement                    | VACUOUS | no two nodes
        chose v1 / chose v2         | always: same-order                   | VACUOUS | no delivered message was seen
        chose v1 / chose v2         | finally: {prints: chose v1, each: p} | FAIL    | p2 printed no such line; nearest: 'chose v2'
        chose v1 / chose v2         | finally: {prints: chose, times: 2}   | PASS    | printed
        chose v1 & a.log chose v1   | finally: {prints: chose, times: 2}   | FAIL    | only 1 of 2
        chose v1, a.log chose v1    | finally: {prints: chose, times: 2}   | FAIL    | may be copies
        """)
    void quotesContradictingLinesAndNoticesAMissingFact(String steps, String check, Status expected, String cause)
            throws IOException {
        RunResult result =
                transcripts.run(steps, "watch: [{line: 'chose (.+)', decide: $1}]", "expect: [{" + check + "}]");

        assertOutcome(expected, result);
        assertThat(result.verdicts().getFirst().explanation()).contains(cause);
    }

    @Test
    void refusesToWaitForASafetyProperty() {
        assertThatThrownBy(() ->
                        transcripts.run("1", "watch: [{line: '(.)', decide: $1}]", "expect: [{eventually: agreement}]"))
                .hasMessageContaining("write 'always'");
    }
}
