package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rules turn lines into facts, and a check passes only with enough of them. [Transcripts] explains the tables.
class WatchTest {

    private final Transcripts transcripts;

    WatchTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    private RunResult run(String steps, String rules, String check, String faults) throws IOException {
        return transcripts.run(steps, "watch: [" + rules + "]", "faults: [" + faults + "], expect: [{" + check + "}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1, 2, exit 0 / 2, exit 0    | state: $1              | finally: same-state                         | PASS
        1, 2, exit 0 / 1, exit 0    | state: $1              | finally: same-state                         | FAIL
        1, exit 0 / 2 / 2           | state: $1              | finally: same-state                         | PASS
        1 / 1 / -                   | state: $1              | finally: same-state                         | VACUOUS
        1, 2 / 3                    | unique: $1             | always: unique                              | PASS
        1, 2 / 1                    | unique: $1             | always: unique                              | FAIL
        1                           | unique: $1             | always: unique                              | VACUOUS
        1, 1 / 2                    | leader: self, term: $1 | always: one-leader-per-term                 | PASS
        1, 2 / 2                    | leader: self, term: $1 | always: one-leader-per-term                 | FAIL
        1, 2                        | leader: self, term: $1 | always: one-leader-per-term                 | VACUOUS
        a, b, a / a, a, b / a, a, b | deliver: $1            | always: same-order                          | VACUOUS
        p1, p2 / p1, p2 / p1, p2    | link: $1               | at: end, metric: overlay.components, max: 1 | PASS
        p1, p9 / p1, p9 / p1, p9    | link: $1               | at: end, metric: overlay.components, max: 1 | VACUOUS
        6003 / 6003 / 6003          | leader: $1             | finally: leader-agreed                      | PASS
        6003 / 6003 / self          | leader: $1             | finally: leader-agreed                      | PASS
        6002 / 6002 / self          | leader: $1             | finally: leader-agreed                      | FAIL
        6002 / 6003 / 6002          | leader: $1             | finally: leader-agreed                      | FAIL
        6009 / 6009 / 6009          | leader: $1             | finally: leader-agreed                      | FAIL
        """)
    void judgesTheLinesOfAllNodes(String steps, String rule, String check, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "{line: '(.+)', " + rule + "}", check, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        leader: $1  | finally: leader-agreed                     | FAIL
        leader: $1  | always: at-most-one-leader                 | VACUOUS
        leader: $1  | sometimes: two-leaders                     | FAIL
        decide: $1  | always: agreement                          | VACUOUS
        deliver: $1 | always: same-order                         | VACUOUS
        deliver: $1 | finally: exactly-once                      | VACUOUS
        acquire: $1 | always: mutual-exclusion                   | VACUOUS
        begin: get  | linearizable: register                     | VACUOUS
        show: $1    | finally: {prints: done}                    | FAIL
        show: $1    | always: {never-prints: ERROR}              | VACUOUS
        show: $1    | finally: requests-done                     | FAIL
        show: $1    | at: end, metric: election.messages, max: 9 | VACUOUS
        show: $1    | always: no-exception                       | PASS
        """)
    void doesNotPassAProgramThatDoesNothing(String rule, String check, Status expected) throws IOException {
        assertOutcome(expected, run("- / - / -", "{line: '(.+)', " + rule + "}", check, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1 / 1 / 1, exit 1                 | exceptions: fail    | ``                    | VACUOUS
        1 / 1 / exit 1                    | exceptions: fail    | ``                    | VACUOUS
        1, exit 0 / 1, exit 0 / 1, exit 1 | exceptions: fail    | ``                    | VACUOUS
        1 / 2 / 1, exit 1                 | exceptions: fail    | ``                    | FAIL
        1 / 1 / 1, exit 0                 | exceptions: fail    | ``                    | PASS
        1 / 1 / 1, exit 1, @ 9 & 1 / 1    | exceptions: fail    | {at: 4s, crash: [p3, p4]}, {at: 5s, restart: p3} | PASS
        1 / 1 / 1, exit 1                 | exceptions: allowed | ``                    | PASS
        1 / 1 / 1, exit 1                 | edition: 6          | ``                    | PASS
        """)
    void doesNotIgnoreANodeThatHasGivenUp(String steps, String key, String faults, Status expected) throws IOException {
        for (String check : List.of("leader-agreed", "same-state")) {
            assertOutcome(
                    expected,
                    transcripts.run(
                            steps,
                            key + ", watch: [{line: '(.)', leader: p$1, state: $1}]",
                            "faults: [" + faults + "], expect: [{finally: " + check + "}]"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a=1 b=1 / a=1 b=2         | {line: '(.)=(.)', state: $2, key: $1}                                  | finally: same-state | VACUOUS
        got 1 got 0 / got 2 got 0 | {line: 'got (.)', unique: $1}                                          | always: unique      | VACUOUS
        a=1 b=1 / a=1 b=2         | {line: 'a=(.)', state: $1, key: a}, {line: 'b=(.)', state: $1, key: b} | finally: same-state | FAIL
        """)
    void readsEveryFactOfALineOrDoesNotPass(String steps, String rules, String check, Status expected)
            throws IOException {
        assertOutcome(expected, run(steps, rules, check, ""));
    }

    /// CPython wrote these pickles of 1, 2, {7}, {8} and {'a'}. The last pickle lacks its end.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        > 0x80044b012e / > 0x80044b012e                          | PASS
        > 0x80044b012e / > 0x80044b022e                          | FAIL
        > 7 / > 0x80049507000000000000008f94284b07902e           | PASS
        > 7 / > 7 / > 0x80049507000000000000008f94284b08902e     | FAIL
        > 7 / > 7 / > 0x80049509000000000000008f94288c016194902e | PASS
        > 7 / > 7 / > 0x80049507000000000000008f94284b0890       | VACUOUS
        """)
    void readsTheContentOfMessagesOrDoesNotPass(String steps, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "{sends: '.+', content: '([0-9]+)', decide: $1}", "always: agreement", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        in, out / -, -, in, out           | PASS
        in, -, out / -, in, -, out        | FAIL
        in & out / -, in & out            | VACUOUS
        in, out / -, -, in, out / out     | VACUOUS
        out, in, out / out, -, -, in, out | PASS
        in, exit 1 / -, -, in, out        | PASS
        """)
    void needsACriticalSectionThatTakesTime(String steps, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(steps, "{line: in, acquire: a}, {line: out, release: a}", "always: mutual-exclusion", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1 / 1 / 1                         | {at: 500ms, pause: [p2, p3]}                      | VACUOUS
        1 / 1 / 1                         | {at: 500ms, crash: [p2, p3]}                      | VACUOUS
        1 / 1 / 1                         | {at: 500ms, for: 5s, pause: [p2, p3]}             | PASS
        1 / 1 / 1                         | {at: 9s, crash: [p2, p3]}                         | PASS
        1 / 1, @ 9 & 1 / 1, @ 9 & 1       | {at: 5s, for: 1s, crash: [p2, p3]}                | VACUOUS
        1 / 1 / 1, @ 9 & 1                | {at: 5s, for: 1s, crash: p3}                      | PASS
        1 / 1 / 1, 1                      | {at: 5s, for: 1s, crash: p3}                      | FAIL
        1, @ 9 & 2 / 1, @ 9 & 2 / @ 5 & 1 | {at: 1s, pause: p3}, {at: 2s, for: 1s, crash: p3} | VACUOUS
        1, 2 / 1, 2 / 1, exit 1           | ``                                                | FAIL
        """)
    void needsTwoNodesThatDeliveredExactlyOnce(String steps, String faults, Status expected) throws IOException {
        assertOutcome(expected, run(steps, "{line: '(.)', deliver: $1}", "finally: exactly-once", faults));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        3, @ 7 & 1 / 3 / 3 | PASS
        3 / 3 / 3          | FAIL
        1 / 1 / 1          | VACUOUS
        """)
    void acceptsASingleSurvivorOnlyIfItTookOver(String steps, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        steps,
                        "{line: '(.)', leader: $1}",
                        "eventually: leader-agreed, within: 5s, after: crash",
                        "{at: 5s, crash: [p2, p3]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        finally: {prints: alive, each: [p1, p2]} | PASS
        finally: {prints: alive, node: p3}       | FAIL
        finally: has-leader                      | FAIL
        always: at-most-one-leader               | FAIL
        """)
    void crashesOnlyTheLeaderOfTheHighestTerm(String check, Status expected) throws IOException {
        String steps = "term 8, @ 9 & alive / -, term 9, @ 9 & alive / -, -, term 10, @ 9 & alive";

        assertOutcome(
                expected,
                run(
                        steps,
                        "{line: 'term (.+)', leader: self, term: $1}, {line: follower, leader: other}",
                        check,
                        "{at: 5s, crash: leader}"));
    }

    /// The node p2 is down from 5 s to 7 s, and is later paused at random.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1  | after: start                | PASS
        6  | after: crash                | PASS
        6  | after: restart              | FAIL
        8  | after: restart              | PASS
        8  | after: calm                 | FAIL
        8  | after: calm, since: restart | PASS
        18 | after: calm                 | PASS
        """)
    void needsALineThatIsNewerThanTheFault(int seconds, String after, Status expected) throws IOException {
        assertOutcome(
                expected,
                transcripts.run(
                        "@ " + seconds + " & answered / -",
                        "watch: []",
                        "faults: [{at: 5s, for: 2s, crash: p2}], chaos: {kinds: [pause], nodes: p2, faults: 1, for: 1s, from: 10s, to: 15s},"
                                + " expect: [{eventually: {prints: answered, node: p1}, within: 10s, " + after + "}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        decide: x   | always: agreement
        deliver: $1 | always: same-order
        """)
    void warnsOfASilentNodeUnlessItHasCrashed(String rule, String check) throws IOException {
        String rules = "{line: '(.+)', " + rule + "}";

        assertThat(run("1, 2 / 1, 2 / -", rules, check, "").warnings()).anyMatch(text -> text.contains("p3"));
        assertThat(run("1, 2 / 1, 2 / -", rules, check, "{at: 1s, crash: p3}").warnings())
                .noneMatch(text -> text.contains("p3"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        up / usage, exit 2 | exceptions: fail    | ``                                                        | VACUOUS
        up / usage, exit 0 | exceptions: fail    | ``                                                        | PASS
        up / usage, exit 2 | exceptions: allowed | ``                                                        | PASS
        up / usage, exit 2 | exceptions: fail    | {always: {never-prints: BAD}}                             | VACUOUS
        up / usage, exit 0 | exceptions: fail    | {always: {never-prints: BAD}}                             | PASS
        up / usage, exit 2 | exceptions: allowed | {always: {never-prints: BAD}}                             | PASS
        up / BAD, exit 2   | exceptions: fail    | {always: {never-prints: BAD}}                             | FAIL
        up / usage, exit 2 | exceptions: fail    | {always: {never-prints: BAD, node: p1}}                   | PASS
        up / usage, exit 2 | exceptions: fail    | {always: {never-prints: BAD}}, {finally: {prints: usage}} | PASS
        up / usage, exit 2 | exceptions: fail    | {always: {never-prints: BAD}}, {finally: {prints: up}}    | VACUOUS
        """)
    void doesNotPassAProgramThatHasGivenUp(String steps, String key, String checks, Status expected)
            throws IOException {
        assertOutcome(expected, transcripts.run(steps, key, "expect: [" + checks + "]"));
    }

    /// The first node owns the port 6001, and shares its machine with the elector p1.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        -           | ``                             | PASS
        -           | {at: 5s, crash: boss}          | FAIL
        @ 5 & exit 1 | ``                             | FAIL
        -           | {at: 5s, for: 1s, crash: boss} | PASS
        """)
    void letsNoCrashedProgramStandForAnother(String boss, String faults, Status expected) throws IOException {
        String nodes = "boss: {python: p.py, host: 10.1.1.1}, p: {python: p.py, count: 2, host: '10.1.1.{n}',"
                + " watch: [{line: '(.+)', leader: $1}]}";

        RunResult run = transcripts.run(
                boss + " / 10.1.1.1:6001 / 10.1.1.1:6001",
                "{stop: {at: 9s}, nodes: {" + nodes + "}, faults: [" + faults
                        + "], expect: [{finally: leader-agreed}]}");

        assertOutcome(expected, run);
    }

    @Test
    void doesNotLeaveASilentNodeOutOfAnElection() throws IOException {
        RunResult result = run("p1 / p1 / -", "{line: '(.+)', leader: $1}", "finally: leader-agreed", "");

        assertOutcome(Status.FAIL, result);
        assertThat(result.verdicts().getFirst().node().host()).isEqualTo("p3");
    }
}
