package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A final check with `within` tells a lasting failure from a short disturbance.
class LastingFailuresTest {

    /// Without probes, nobody replaces the crashed leader. So the condition is false from the crash until the end at 20
    /// s.
    @ParameterizedTest
    @CsvSource({"16s, 4s, VACUOUS", "15999ms, 4s, FAIL"})
    void aConditionFailsOnlyAfterTheGivenTime(String crash, String within, Status expected) {
        String changed =
                "bully-leader-crash; network.loss=0%; stop.at=20s; nodes.p.count=3; nodes.p.params.probe-every=never"
                        + "; faults=[{at: " + crash + ", crash: p3}]; expect=[{finally: leader-agreed, within: "
                        + within + "}]";

        assertEquals(expected, ScenarioRun.evaluate(ChangedScenario.of(changed)).outcome());
    }

    @ParameterizedTest
    @CsvSource({"17s, 5", "15s, 1"})
    void programsFailOnlyAfterTheGivenTime(String crash, int exitCode, @TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("node.py"), "import time; print('leader p3'); time.sleep(99)");
        Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 20s}
            nodes: {p: {python: node.py, count: 3, watch: [{line: 'leader (p.)', leader: $1}]}}
            faults: [{at: %s, crash: p3}]
            expect: [{finally: leader-agreed, within: 4s}]
            """.formatted(crash));

        Shell.in(directory).run("run", "lab.yaml").assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring-leader-crash; network.loss=20%; seed=30                     | PASS
        gcd-down-at-first; network.loss=20%; seed=22                     | PASS
        arbitrage-feed-restarts; network.loss=20%; seed=26               | PASS
        raft-leader-crash; faults=[{at: 8s, partition: {blocks: [leader, all]}}, {at: 4s, crash: {pick: 1, of: n}}] | PASS
        raft-leader-crash; faults=[{at: 8s, cut: {from: n, to: leader}}, {at: 4s, for: 1s, crash: leader}] | FAIL
        clocks-four-production-lines; expect[2]=; faults=[{at: 2min, for: 5min, crash: master}] | PASS
        clocks-four-production-lines; expect[2]=; faults=[{at: 2min, crash: master}] | FAIL
        clocks-four-production-lines; expect[2]=; network.loss=20%; seed=3 | PASS
        arbitrage-slow-line; expect[1]=; network.latency=900ms           | VACUOUS
        arbitrage-slow-line; expect[1]=; network.latency=1s              | VACUOUS
        arbitrage-slow-line; expect[1]=; stop.at=21s; faults[2]={at: 9s, crash: market} | FAIL
        arbitrage-calm-feed; faults=[{at: 60s, crash: feed}]             | FAIL
        arbitrage-three-step-loops; faults=[{at: 60s, crash: feed}]      | FAIL
        cristian-bug-late-answer; faults=[{at: 2s, crash: server}, {at: 29s, for: 1ms, crash: c1}] | FAIL
        election-under-loss; faults[1]={at: 15s, partition: {of: all, into: 2}} | FAIL
        bully-bug-no-repeat; stop.at=60s; faults=[{at: 38s, partition: {of: all, into: 2}}] | FAIL
        bully-bug-old-leader; seed=2; faults=[{at: 14s, partition: {of: all, into: 2}}] | FAIL
        chord-bug-unchecked-pointer; stop.at=30s; faults[2]={at: 11s, partition: {of: all, into: 2}} | FAIL
        bully-leader-crash; network.loss=100%; expect=[{finally: leader-agreed, within: 20s}] | FAIL
        bully-leader-crash; network.loss=100%; expect=[{finally: leader-agreed, within: 20001ms}] | VACUOUS
        bully-leader-crash; network.loss=100%; expect=[{finally: leader-agreed, within: 1h}] | VACUOUS
        """)
    void aShippedScenarioFailsOnlyIfTheFailureLasts(String changed, Status expected) {
        assertEquals(expected, ScenarioRun.evaluate(ChangedScenario.of(changed)).outcome());
    }

    /// The nodes get the whole window after the partition has healed. A condition that has never held makes the run
    /// vacuous.
    @ParameterizedTest
    @CsvSource({
        "5s, 15s, 20010ms, FAIL, 24.004",
        "0s, 20s, 20010ms, VACUOUS, 24.004",
        "0s, 1000400ms, 1000410ms, VACUOUS, 1004.404"
    })
    void aRunThatEndsJustAfterARecoveryNamesALongEnoughRun(
            String from, String length, String end, Status expected, String advised) {
        String yaml = "nodes: {p: {run: bully, count: 4}}\nexpect: [{finally: leader-agreed, within: 4004ms}]\n"
                + "faults: [{at: " + from + ", for: " + length + ", partition: {of: p, into: 2}}]\n";

        RunResult early = ScenarioRun.evaluate(Scenario.parse(yaml + "stop: {at: " + end + "}"));
        RunResult longer = ScenarioRun.evaluate(Scenario.parse(yaml + "stop: {at: " + advised + "s}"));

        assertEquals(expected, early.outcome());
        assertTrue(
                early.verdicts().stream().anyMatch(verdict -> verdict.advice().contains(advised)),
                early.verdicts()::toString);
        assertEquals(Status.PASS, longer.outcome());
    }

    /// The storm of seed 9 keeps the detector from connecting until the run is nearly over.
    @Test
    void aStormThatLeavesNoTimeToRecoverDoesNotSpoilAHunt(@TempDir Path directory) {
        Shell.in(directory)
                .run("hunt", "arbitrage-slow-line", "--storm", "--seeds", "7..10")
                .assertSays(0, "1 left out");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        p: {run: bully, count: 3}                                | at-most-one-leader
        seed: {run: gossip-seed}, p: {run: gossip-peer, count: 3} | no-unreported-deaths
        p: {python: member.py}                                   | {prints: done}
        """)
    void invariantsAndChecksOfProgramsTakeNoWindow(String nodes, String check) {
        String yaml = "{stop: {at: 9s}, nodes: {" + nodes + "}, expect: [{finally: " + check + ", within: 4s}]}";

        String problems = assertThrows(IllegalArgumentException.class, () -> Scenario.parse(yaml))
                .toString();

        assertTrue(problems.contains("'within' cannot be combined"), problems);
    }
}
