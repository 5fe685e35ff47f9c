package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.check.ClientRequest;
import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The answers of runs that end before, or long after, the nodes have done their work.
class ShortenedRunsTest {

    @TempDir
    private Path directory;

    /// The lab's peer crashes at 85 s, and three missed replies take at least 39 s.
    @Test
    void aCheckThatPassesAtThePlannedEndBlamesNobody() {
        PrintedRun run = PrintedRun.of(directory, 1, "run gossip --until 2min");

        assertEquals("150.000", PrintedRun.numbersIn(run.sentence("planned length")));
        assertEquals("3", PrintedRun.numbersIn(run.sentence("missed")));
        assertEquals(1, run.number("/causes/reruns"));
        assertTrue(run.json().at("/causes/enough").isNull());
        assertEquals(0, run.json().at("/causes/others").size());
        assertEquals(0, run.json().at("/brokenAssumptions").size());
    }

    @Test
    void aCheckThatAlsoFailsAtThePlannedEndGetsItsCause() {
        PrintedRun run = PrintedRun.of(
                directory,
                1,
                "run bully-coordinator-collapses --partition p1,p2@2s --until 30s",
                "expect=[{finally: leader-agreed}]");

        assertFalse(run.json().at("/causes/enough").isEmpty());
        assertFalse(run.json().get("answer").toString().contains("planned length"));
    }

    @ParameterizedTest
    @CsvSource({"9s, 1", "1h, 1", "12s, 0"})
    void anotherEndSkipsAMarkedLimit(String end, int skipped) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 12s}
            nodes: {p: {run: chang-roberts, count: 4}}
            expect:
              - {metric: messages.sent, min: 1, as-written: true}
              - {eventually: leader-agreed, within: 5s, as-written: true}
            """);

        PrintedRun run = PrintedRun.of(directory, 0, "run s.yaml --until " + end);

        assertEquals(skipped, run.json().path("setAside").size());
        assertEquals(2 - skipped, run.json().get("checks").size());
    }

    @ParameterizedTest
    @CsvSource({"10s, true", "45s, false"})
    void aSweepWarnsOnlyOfAnEarlierEnd(String end, boolean isWarned) {
        Shell.Said sweep = Shell.in(directory).run("sweep", "bully-leader-crash", "--seeds", "1", "--until", end);

        assertEquals(isWarned, sweep.err().contains("--until"), sweep.err());
    }

    /// The lab's first request is planned for 12 s, and the other three for 90 s or later.
    @Test
    void anInterruptedRunHasNoVerdictAndMissesNoLaterRequest() {
        RunResult run = ScenarioRun.of(ChangedScenario.of("chord-lab; nodes.n.count=3"), event -> {
            if (event.kind() == TraceEvent.Kind.TIMER
                    && event.timeNanos() > Duration.ofSeconds(15).toNanos()) {
                throw new RunStoppedException("interrupted");
            }
        });

        assertEquals(Status.INCONCLUSIVE, new RunReport(run).document().status());
        assertEquals(
                List.of(1L, 0L),
                List.of(run.requests(ClientRequest.Outcome.DONE), run.requests(ClientRequest.Outcome.UNANSWERED)));
    }

    @Test
    void aFailureBeforeAnInterruptionStays() {
        RunResult run = ScenarioRun.of(
                ChangedScenario.of(
                        "bully-leader-crash; expect=[{eventually: leader-agreed, after: crash, within: 1ms}]"),
                event -> {
                    if (event.kind() == TraceEvent.Kind.TIMER
                            && event.timeNanos() > Duration.ofSeconds(15).toNanos()) {
                        throw new RunStoppedException("interrupted");
                    }
                });

        assertEquals(Status.FAIL, new RunReport(run).document().status());
        assertEquals("1 1", PrintedRun.numbersIn(new RunReport(run).document().summary()));
    }

    /// One peer starts every 3 s from 1 s on, so ten peers start within 30 s.
    @Test
    void aMeasuredSizeThatWasCutOffIsNamed() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 30s}
            nodes:
              seed: {run: gossip-seed}
              peer: {run: gossip-peer, count: 8, start: {at: 1s, every: 3s}, params: {seeds: [seed]}}
            """);

        PrintedRun study = PrintedRun.of(directory, 0, "measure alpha s.yaml --sizes 8,25");

        assertEquals("26 15", PrintedRun.numbersIn(study.sentence("stop.at")));
    }

    @Test
    void aRecheckAllowsAFalseAlarmInItsLastSecond() {
        PrintedRun run = PrintedRun.of(directory, 0, "run bully-smallest-wins --loss 5% --seed 20009");

        assertEquals(75e9, run.number("/virtualNanos"));
    }

    /// The leader crashes at 5 s, and nobody notices that.
    @Test
    void aFailedWindowSaysHowLongTheConditionHasNotHeld() {
        PrintedRun run = PrintedRun.of(
                directory,
                1,
                "run bully-leader-crash",
                "faults=[{at: 5s, crash: leader}]",
                "network.loss=0%",
                "nodes.p.params.probe-every=1h",
                "expect=[{finally: leader-agreed, within: 2s}]");

        assertTrue(
                PrintedRun.numbersIn(run.json().at("/checks/0/says").asString()).endsWith(" 40.000"));
    }

    @Test
    void anIdleFaultDoesNotHideThatASeedStillListsADeadPeer() {
        Shell.Said run = Shell.in(directory)
                .run("run", "gossip-lab", "--seed", "802", "--loss", "2%", "--partition", "seed3@60s+30s", "--brief");

        assertEquals(5, run.exitCode());
        assertTrue(run.out().replaceAll("\\s+", " ").contains("seed1, where it stays listed"), run.out());
    }
}
