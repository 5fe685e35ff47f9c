package dsim.scenarios.program.check;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Answer;
import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.testkit.ScriptedNodes;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The fact `clock` and the check `clocks-agree`. The simulated time begins at 946,684,800 s, a midnight.
class PrintedClocksTest {
    private static final String WATCH = "watch: [{line: 'is (.*)', clock: $1}]";

    private final Transcripts transcripts;

    PrintedClocksTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0:00:12                       | 10000000000      | 1000000000
            12:00:12.5 AM                 | 10500000000      | 100000000
            2000-01-01T00:00:12.250       | 10250000000      | 1000000
            Fri Dec 31 23:59:52 UTC 1999  | -10000000000     | 1000000000
            00:00:12,250                  | 10250000000      | 1000000
            946684812.25                  | 10250000000      | 10000000
            9.4668481225E8                | 10250000000      | 10000000
            946684812250                  | 10250000000      | 1000000
            946684812250000               | 10250000000      | 1000
            1735689612250000000           | 10250000000      | 1
            """)
    void readsATimeThatIsPrintedAfterTwoSeconds(String text, long aheadNanos, long unitNanos) {
        ClockReading time = ClockReading.parse(afterTwoSeconds(), text).orElseThrow();

        assertEquals(List.of(aheadNanos, unitNanos), List.of(time.aheadNanos(), time.unitNanos()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "noon", "12:30", "00:01:153", "12.5", "-3", "94668481225", "1e99"})
    void refusesWhatIsNoTime(String text) {
        assertThat(ClockReading.parse(afterTwoSeconds(), text)).isEmpty();
    }

    private static TraceEvent afterTwoSeconds() {
        return new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 2_000_000_000L, TraceEvent.noNode(), "");
    }

    /// Three slaves report to the master at 1 s, and go on with their own steps.
    private RunResult berkeley(String offsets, String steps, String rest) throws IOException {
        StringBuilder nodes = new StringBuilder("m: {python: p.py}");
        int number = 0;
        for (String offset : offsets.split(" ", -1)) {
            nodes.append(", %c: {python: p.py, clock: {offset: %ss}, %s}".formatted('a' + number++, offset, WATCH));
        }
        return transcripts.run(
                "- / > hi, " + steps.replace(" / ", " / > hi, "),
                "{stop: {at: 10s}, nodes: {" + nodes + "}, " + rest + "}");
    }

    /// The slaves print at 2 s. With the offsets -30, 10 and 80, the average is 15 s with the master and 20 s without
    /// it. With -600 and 1500, the mirrored average is also the average without the outlier.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / is 0:00:17.9       | PASS
            -30 10 80 | is 0:00:22.0 / is 0:00:22.0 / @ 5 & is 0:00:25.0 | PASS
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / is 0:00:18.2       | FAIL
            -30 10 80 | is 0:00:17 / is 0:00:17 / is 0:00:19             | PASS
            -30 10 80 | is 0:00:17 / is 0:00:17 / is 0:00:20             | FAIL
            -30 10 80 | is 23:59:42.0 / is 23:59:42.0 / is 23:59:42.0    | FAIL
            -30 10 80 | is 0:01:30.0 / is 0:01:30.0 / is 0:01:30.0       | FAIL
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / is 0:01:22.0, is 0:00:18.0 | PASS
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / is 0:00:30.0 & exit 0 | FAIL
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / -                  | VACUOUS
            -30 10 80 | is 0:00:17.0 / is 0:00:17.0 / is soon            | VACUOUS
            -600 1500 | is 0:05:02.0 / is 0:05:02.0                      | PASS
            -600 1500 | is 23:55:02.0 / is 23:55:02.0                    | VACUOUS
            0 0       | is 0:00:02.0 / is 0:00:02.0                      | VACUOUS
            0 0       | is 7:05:00 / is 7:05:00                          | PASS
            0 0       | is 7:05:00 / is 7:10:00                          | FAIL
            0 0       | is 6:00:01.8 / is 6:00:02.2                      | PASS
            0 0       | is 0:03:00, is 0:00:03 / is 11:57:00, is 0:00:03 | PASS
            """)
    void judgesTheLastTimes(String offsets, String steps, Status outcome) throws IOException {
        assertOutcome(outcome, berkeley(offsets, steps, "expect: [{finally: clocks-agree}]"));
    }

    @Test
    void aCrashedNodeDoesNotCount() throws IOException {
        assertOutcome(
                Status.PASS,
                berkeley(
                        "-30 10 80",
                        "is 0:00:17.0 / is 0:00:17.0 / is 0:01:22.0",
                        "faults: [{at: 3s, crash: c}], expect: [{finally: clocks-agree}]"));
    }

    @Test
    void inventedClocksBesideOffsetsGetAdvice() throws IOException {
        RunResult result = berkeley("10 20", "is 7:05:00 / is 7:05:00", "expect: [{finally: clocks-agree}]");

        assertOutcome(Status.FAIL, result);
        assertThat(result.verdicts().getFirst().explanation()).contains("remove 'clock'");
    }

    @ParameterizedTest
    @CsvSource({"4s, FAIL", "6s, PASS"})
    void aDeadlineWaitsForTheAgreement(String within, Status outcome) throws IOException {
        assertOutcome(
                outcome,
                berkeley(
                        "10 20",
                        "is 0:00:12.0, @ 5 & is 0:00:15.0 / is 0:00:22.0, @ 5 & is 0:00:15.0",
                        "expect: [{eventually: clocks-agree, within: " + within + "}]"));
    }

    @ParameterizedTest
    @CsvSource({"'', berkeley-slave", "', watch: [{line: ''is (.*)'', clock: $1}]', python"})
    void theNameMeansTheCheckOfTheLabUnlessAProgramHasTheRule(String rule, String algorithm) throws IOException {
        transcripts.run("-", "handover: 1s", "expect: []");
        String yaml = """
                stop: {at: 5s}
                expect: [{finally: clocks-agree}]
                nodes: {p: {python: p.py%s}, master: {run: berkeley-master}, s: {run: berkeley-slave, count: 2}}
                """.formatted(rule);

        assertEquals(
                algorithm,
                new ScriptedNodes(transcripts.directory())
                        .read(yaml)
                        .claims()
                        .getFirst()
                        .judgedCheck()
                        .orElseThrow()
                        .algorithm()
                        .name());
    }

    /// The machines are 0, 20, 40 and 60 s ahead, and the slaves print at 2 s.
    @ParameterizedTest
    @CsvSource({"32, 30 s, false", "02, 0 s, true", "42, 40 s, true"})
    void comparesTheAgreedTimeWithTheAverage(String second, String agreed, boolean isMissed) throws IOException {
        RunResult result = berkeley(
                "20 40 60",
                "is T / is T / is T".replace("T", "0:00:" + second + ".000"),
                "expect: [{finally: clocks-agree}]");

        String answer = Answer.in(result.sections()).sentences().toString();
        assertOutcome(Status.PASS, result);
        assertThat(answer)
                .contains("time that is " + agreed, "clocks is 30 s ahead")
                .doesNotContain("remaining error");
        assertEquals(isMissed, answer.contains("demands only agreement"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", {finally: clocks-agree}"})
    void cristiansCheckKeepsTheRemainingError(String otherCheck) throws IOException {
        RunResult result = berkeley(
                "20 40", "is 0:00:02.0 / is 0:00:02.1", "expect: [{finally: clocks-within-bound}" + otherCheck + "]");

        assertThat(Answer.in(result.sections()).sentences().toString())
                .contains("b has the largest remaining error")
                .doesNotContain("average");
    }

    /// The programs' invented clocks were 17 s apart, but their average is true time.
    @Test
    void saysOnlyWhatItHasSeenOfInventedClocksAndItsAdviceHelps() throws IOException {
        String steps = "was 23:59:52, is 0:00:03 / was 0:00:10, is 0:00:03";
        String check = "expect: [{finally: clocks-agree}]";

        RunResult unseen = berkeley("0 0", steps, check);
        RunResult seen = berkeley("0 0", steps.replace("was", "is"), check);

        assertOutcome(Status.VACUOUS, unseen);
        assertThat(unseen.verdicts().getFirst().explanation())
                .contains("no correction")
                .doesNotContain("from the start");
        assertThat(unseen.verdicts().getFirst().advice()).contains("before the correction");
        assertOutcome(Status.PASS, seen);
    }
}
