package dsim.scenarios.run.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunEvaluator;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.ScriptedNodes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The table of endings in checks.md. Four nodes on a ring agree after two laps, at 80 ms. Nobody notices if their
/// leader crashes at 5 s.
class EndingTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private static final String RING = """
        stop: {at: 6s}
        network: {latency: 10ms}
        nodes: {p: {run: chang-roberts, count: 4}}
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # check                                                | crash | at an end | quiescent | cut short
        always: at-most-one-leader                             | true  | PASS      | PASS      | PASS
        always: leader-agreed                                  | false | FAIL      | FAIL      | FAIL
        sometimes: leader-agreed                               | true  | PASS      | PASS      | PASS
        sometimes: two-leaders                                 | true  | FAIL      | FAIL      | VACUOUS
        eventually: leader-agreed, within: 1s                  | true  | PASS      | PASS      | PASS
        eventually: leader-agreed, within: 500ms, after: crash | true  | FAIL      | FAIL      | FAIL
        eventually: leader-agreed, within: 2s, after: crash    | true  | VACUOUS   | FAIL      | VACUOUS
        eventually: leader-agreed                              | true  | PASS      | PASS      | PASS
        eventually: leader-agreed, after: crash                | true  | FAIL      | FAIL      | VACUOUS
        finally: leader-agreed                                 | false | PASS      | PASS      | VACUOUS
        finally: leader-agreed                                 | true  | FAIL      | FAIL      | VACUOUS
        finally: leader-agreed, within: 2s                     | false | PASS      | PASS      | VACUOUS
        finally: leader-agreed, within: 2s                     | true  | VACUOUS   | FAIL      | VACUOUS
        finally: leader-agreed, within: 500ms                  | true  | FAIL      | FAIL      | VACUOUS
        metric: messages.sent, min: 8                          | false | PASS      | PASS      | VACUOUS
        metric: messages.sent, max: 7                          | false | FAIL      | FAIL      | VACUOUS
        """)
    void decidesWhatCanBeJudged(String check, boolean hasCrash, Status atEnd, Status ifQuiescent, Status ifCut) {
        Scenario scenario = Scenario.parse(
                RING + (hasCrash ? "faults: [{at: 5s, crash: leader}]\n" : "") + "expect: [{" + check + "}]");

        for (Ending ending : Ending.values()) {
            Status expected = switch (ending) {
                case PLANNED, SHORTENED, AT_FAILURE -> atEnd;
                case PLANNED_AND_IDLE -> check.startsWith("eventually") ? ifQuiescent : atEnd;
                case QUIESCENT -> ifQuiescent;
                case INTERRUPTED, EXCEPTION, EVENT_LIMIT, OTHER_LIMIT -> ifCut;
            };
            assertEquals(expected, Claim.outcome(verdicts(scenario, ending), false), ending.name());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, PASS", "3, FAIL"})
    void neverChangesTheVerdictOfAHistory(long seed, Status expected) {
        Scenario scenario = new ScenarioReader(REGISTRY)
                .read(
                        "raft-bug-stale-read.yaml",
                        REGISTRY.scenarios(),
                        Overrides.none().withSet("expect=[{linearizable: map}]").withSeed(Long.toString(seed)))
                .orThrow()
                .withDrawnFaults()
                .withDrawnRequests();

        for (Ending ending : Ending.values()) {
            assertEquals(expected, Claim.outcome(verdicts(scenario, ending), false), ending.name());
        }
    }

    /// The second node claims the lead at 1 s, in the last event of the run. A handover may take some time, but this
    /// one never ends.
    @Test
    void twoLeadersOfAQuiescentRunOutlastTheirHandover(@TempDir Path directory) throws IOException {
        ScriptedNodes.assumePython();
        Files.writeString(directory.resolve("p.py"), """
            import socket, sys, time
            n = int(sys.argv[1])
            server = socket.create_server(("", 6000 + n))
            time.sleep(n - 1)
            print("I lead")
            server.accept()
            """);
        Scenario scenario = new ScriptedNodes(directory).read("""
            stop: {when: quiescent}
            nodes: {p: {python: 'p.py {n}', count: 2, watch: [{line: I lead, leader: self}]}}
            expect: [{always: at-most-one-leader}]
            """);

        assertEquals(
                Status.PASS,
                ScenarioRun.of(scenario.until(Duration.ofMillis(1001))).outcome());
        assertEquals(Status.FAIL, ScenarioRun.of(scenario).outcome());
    }

    /// The line is due at 2 s, and the checker would object to any run.
    @Test
    void anInterruptionBlamesNoWatchRuleAndCallsNoChecker(@TempDir Path directory) throws IOException {
        ScriptedNodes.assumePython();
        Files.writeString(directory.resolve("p.py"), """
            import time
            print("waiting")
            time.sleep(2)
            print("I lead")
            """);
        Files.writeString(directory.resolve("c.py"), "def check(run): assert False");
        Scenario scenario = new ScriptedNodes(directory).read("""
            stop: {at: 3s}
            nodes: {p: {python: p.py, count: 2, start: {every: 1s}, watch: [{line: I lead, leader: self}]}}
            expect: [{finally: {checker: c.py}}]
            """);

        RunResult run = ScenarioRun.of(scenario, event -> {
            if (event.kind() == TraceEvent.Kind.START && event.timeNanos() > 0) {
                throw new RunStoppedException("interrupted");
            }
        });

        assertTrue(run.verdicts().getFirst().isVacuous());
        assertFalse(run.warnings().toString().contains("I lead"), run.warnings().toString());
    }

    /// Lets a second evaluator follow a run, and tells it another ending.
    private static List<Verdict> verdicts(Scenario scenario, Ending ending) {
        RunEvaluator evaluator = RunEvaluator.asPlanned(scenario);
        RunResult run = ScenarioRun.evaluate(scenario, evaluator.listeners().toArray(TraceSink[]::new));
        return evaluator
                .finish(run.virtualNanos(), run.ledger(), run.ledger().lines().size(), ending, Optional.empty())
                .verdicts();
    }
}
