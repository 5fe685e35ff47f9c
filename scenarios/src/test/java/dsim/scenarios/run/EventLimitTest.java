package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.judge.Claim;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Nine nodes elect a leader. Their first 20 events end at 10 ms, long before the timeout for the crashed node.
class EventLimitTest {

    private static final String ELECTION = """
            stop: {at: 3s, max-events: 20}
            network: {latency: 10ms}
            nodes: {p: {run: bully, count: 9, params: {initial-leader: highest, probe-every: never}}}
            faults: [{at: 1us, crash: p9}]
            workload: [{at: 2us, do: elect, node: p1}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            finally: leader-agreed                               | VACUOUS
            finally: at-most-one-leader                          | VACUOUS
            eventually: leader-agreed, after: crash              | VACUOUS
            eventually: leader-agreed, after: crash, within: 2s  | VACUOUS
            sometimes: two-leaders                               | VACUOUS
            at: end, metric: messages.sent, min: 72              | VACUOUS
            at: end, metric: messages.sent, max: 71              | VACUOUS
            eventually: leader-agreed, after: crash, within: 1ms | FAIL
            always: leader-agreed                                | FAIL
            sometimes: leader-agreed                             | PASS
            """)
    void onlyWhatWasDecidedBeforeTheLimitCounts(String check, Status expected) {
        RunResult run = ScenarioRun.of(Scenario.parse(ELECTION + "expect: [{" + check + "}]"));

        assertEquals(expected, Claim.outcome(run.verdicts().subList(0, 1), false));
        assertEquals(Status.FAIL, run.outcome());
        assertEquals(
                run.verdicts().get(expected == Status.FAIL ? 0 : 1),
                FailureStory.firstFailure(run).orElseThrow());
    }

    @Test
    void aFaultThatWasStillToComeIsNotCalledMissing() {
        RunResult run = ScenarioRun.of(Scenario.parse(ELECTION.replace("crash: p9", "for: 2s, crash: p9")
                + "expect: [{finally: leader-agreed}, {eventually: leader-agreed, after: restart}]"));

        assertEquals(
                RunText.explanation(run.verdicts().get(0)),
                RunText.explanation(run.verdicts().get(1)));
    }

    @Test
    void aSweepBeginsWithTheNumberOfItsUnfinishedRuns(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), ELECTION + "expect: [{finally: leader-agreed}]");

        Shell.Said sweep = Shell.in(directory)
                .run("sweep", "s.yaml", "--vary", "stop.max-events=20,30,300", "--seeds", "1", "--json");

        String first = new ObjectMapper().readTree(sweep.out()).at("/answer/0").asString();
        assertTrue(first.contains("limit") && first.contains("2 of 3"), first);
    }

    @Test
    void theSuggestedCommandFinishesTheRun(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), ELECTION + "expect: [{finally: leader-agreed}]");
        Shell shell = Shell.in(directory);

        Shell.Said cut = shell.run("run", "s.yaml", "--set", "stop.max-events=30", "--json");

        String next = new ObjectMapper().readTree(cut.out()).get("next").get(0).asString();
        assertEquals(1, cut.exitCode());
        assertEquals("dsim run s.yaml --set stop.max-events=300", next);
        shell.run(next.replace("dsim ", "").split(" ", -1)).assertSays(0);
    }

    /// A node starts every second, and its start is one event at least. So 30 nodes cannot start within 12 events.
    @ParameterizedTest
    @CsvSource({"30, 12, false", "30, 900, true"})
    void countsTheStartedNodesAndSuggestsAHigherLimitOnlyIfMostHaveStarted(
            int nodes, int limit, boolean suggestsLimit, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
                stop: {at: 60s, max-events: %d}
                nodes: {p: {run: bully, count: %d, start: {at: 1s, every: 1s}, params: {probe-every: never}}}
                """.formatted(limit, nodes));

        JsonNode report = new ObjectMapper()
                .readTree(Shell.in(directory).run("run", "s.yaml", "--json").out());

        RunResult run = ScenarioRun.of(Scenario.parse(Files.readString(directory.resolve("s.yaml"))));
        long started = run.virtualNanos() / 1_000_000_000;
        String answer = report.at("/answer/0").asString();
        assertTrue(answer.contains(started + " of 30 nodes had started"), answer);
        assertEquals(!suggestsLimit, answer.contains("fewer nodes"), answer);
        assertEquals(suggestsLimit, report.get("next").toString().contains("stop.max-events"));
    }
}
