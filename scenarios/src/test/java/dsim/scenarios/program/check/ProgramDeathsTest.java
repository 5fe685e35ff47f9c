package dsim.scenarios.program.check;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The dead peers that programs report. p3 is the only neighbour of p1 and of p2. [Transcripts] explains the steps.
class ProgramDeathsTest {
    private static final String LINK = "{line: 'add (.+)', link: $1}";
    private static final String UNLINK = "{line: 'drop (.+)', unlink: $1}";
    private static final String CHECKS =
            "{finally: dead-reported}, {finally: no-unreported-deaths}, {always: no-false-deaths}";

    private final Transcripts transcripts;

    ProgramDeathsTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    private RunResult run(String stepsOfP1, String rules, String faults, String checks) throws IOException {
        return transcripts.run(
                "add 3 & " + stepsOfP1 + " / add 3 / -",
                "watch: [" + rules + "]",
                "faults: [" + faults + "], expect: [" + checks + "]");
    }

    private static Status statusOf(Verdict verdict) {
        return verdict.isVacuous() ? Status.VACUOUS : verdict.holds() ? Status.PASS : Status.FAIL;
    }

    private static String answerOf(RunResult run) {
        return new RunReport(run)
                .document().sections().stream()
                        .flatMap(section ->
                                section instanceof Answer answer ? answer.sentences().stream() : Stream.empty())
                        .collect(Collectors.joining(" "));
    }

    private static List<Status> statuses(RunResult run) {
        return run.verdicts().stream().limit(3).map(ProgramDeathsTest::statusOf).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        -                                     | ``                                               | VACUOUS | PASS | PASS
        @ 9 & drop 3                          | {at: 5s, crash: p3}                              | PASS    | PASS | PASS
        -                                     | {at: 5s, crash: p3}                              | FAIL    | FAIL | PASS
        @ 9 & drop 2                          | {at: 5s, crash: p3}                              | FAIL    | FAIL | FAIL
        @ 4 & drop 3                          | {at: 5s, crash: p3}                              | FAIL    | FAIL | FAIL
        @ 9 & drop 3                          | {at: 5s, for: 9s, pause: p3}                     | VACUOUS | PASS | FAIL
        -                                     | {at: 5s, crash: p3}, {at: 6s, crash: [p1, p2]}   | VACUOUS | PASS | PASS
        -                                     | {at: 5s, for: 2s, crash: p3}                     | VACUOUS | PASS | PASS
        @ 9 & drop 3 & @ 10 & drop 3          | {at: 5s, for: 2s, crash: p3}                     | PASS    | PASS | PASS
        @ 9 & drop 3 & add 3 & @ 20 & drop 3  | {at: 5s, for: 2s, crash: p3}                     | PASS    | PASS | FAIL
        @ 6 & drop 3 & @ 9 & add 3            | {at: 5s, for: 2s, crash: p3}, {at: 12s, crash: p3} | FAIL  | FAIL | PASS
        """)
    void judgesTheReports(String steps, String faults, Status reported, Status noUnreported, Status noFalse)
            throws IOException {
        assertThat(statuses(run(steps, LINK + ", " + UNLINK, faults, CHECKS)))
                .containsExactly(reported, noUnreported, noFalse);
    }

    @ParameterizedTest
    @CsvSource({"p1", "p2"})
    void nobodyHasToReportACrashAfterAnEviction(String crashed) throws IOException {
        RunResult result = transcripts.run(
                "add 2, drop 2 / add 1",
                "watch: [" + LINK + ", " + UNLINK + "]",
                "faults: [{at: 5s, crash: " + crashed + "}], expect: [" + CHECKS + "]");

        assertThat(statuses(result)).containsExactly(Status.VACUOUS, Status.PASS, Status.FAIL);
    }

    @ParameterizedTest
    @CsvSource({"66, PASS", "68, FAIL"})
    void aReportMeansTheCrashOnlyInTheMinuteAfterTheRestart(int second, Status noFalse) throws IOException {
        RunResult result = transcripts.run("add 2 & @ " + second + " & drop 2 / -", """
            stop: {at: 90s}
            nodes: {p: {python: p.py, count: 2, watch: [%s, %s]}}
            faults: [{at: 5s, for: 2s, crash: p2}]
            expect: [{always: no-false-deaths}]
            """.formatted(LINK, UNLINK));

        assertThat(result.outcome()).isEqualTo(noFalse);
    }

    @ParameterizedTest
    @CsvSource({"@ 9 & drop 3, PASS", "-, FAIL"})
    void takesAllPeersForNeighboursWithoutARuleForLinks(String steps, Status reported) throws IOException {
        assertThat(statuses(run(steps, UNLINK, "{at: 5s, crash: p3}", CHECKS)))
                .containsExactly(reported, reported, Status.PASS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"finally: dead-reported", "finally: no-unreported-deaths", "always: no-false-deaths"})
    void namesTheMissingRule(String check) throws IOException {
        Verdict verdict = run("@ 9 & drop 3", LINK, "{at: 5s, crash: p3}", "{" + check + "}")
                .verdicts()
                .getFirst();

        assertThat(statusOf(verdict)).isEqualTo(Status.VACUOUS);
        assertThat(verdict.advice()).contains("unlink: $1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"finally: dead-reported", "finally: no-unreported-deaths", "always: no-false-deaths"})
    void besideActorsTheNamesMeanTheChecksOfTheActors(String check) throws IOException {
        Files.writeString(transcripts.directory().resolve("p.py"), "");
        Scenario scenario = new ScriptedNodes(transcripts.directory()).read("""
            stop: {at: 9s}
            nodes: {seed: {run: gossip-seed}, q: {run: gossip-peer, count: 2}, p: {python: p.py, watch: [%s]}}
            expect: [{%s}]
            """.formatted(UNLINK, check));

        assertThat(scenario.claims()
                        .getFirst()
                        .judgedCheck()
                        .orElseThrow()
                        .algorithm()
                        .name())
                .isEqualTo("gossip-peer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @ 9 & drop 3 | {at: 5s, crash: p3}          | p3 is reported dead by p1 at 9.0 s, 4.0 s after its crash
        -            | {at: 5s, crash: p3}          | no neighbour has detected the crash of p3
        lost 3       | {at: 5s, crash: p3}          | correct the rule with 'unlink'
        -            | {at: 5s, for: 2s, crash: p3} | Nobody reports p3 dead
        -            | {at: 5s, crash: [p1, p3]}    | Nobody reports the crash of p1
        @ 4 & drop 3 | {at: 5s, crash: p2}          | At 4.0 s, p1 declared p3 dead, although it was running
        """)
    void theAnswerSaysWhoGaveUpWhom(String steps, String faults, String sentence) throws IOException {
        RunResult result = run(steps, LINK + ", " + UNLINK, faults, "");

        assertThat(answerOf(result).replace('\u00a0', ' ')).contains(sentence);
    }
}
