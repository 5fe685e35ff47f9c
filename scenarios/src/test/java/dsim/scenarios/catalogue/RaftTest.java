package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Raft's leader, and its answers to clients.
class RaftTest {
    private static RunResult run(String faults) {
        return ScenarioRun.of(Scenario.parse("{stop: {at: 10s}, nodes: {n: {run: raft, count: 3}},"
                + " expect: [{finally: has-leader}], faults: [" + faults + "]}"));
    }

    private static double leaderless(RunResult run) {
        return Objects.requireNonNull(run.metrics().get("raft.leaderless"))
                .value()
                .orElseThrow();
    }

    @Test
    void aDeposedLeaderDoesNotCount() {
        String cut = "{at: 2s, cut: {between: [leader, all]}}";

        RunResult replaced = run(cut);
        RunResult onlyDeposed = run(cut + ", {at: 6s, crash: leader}");

        assertEquals(Status.PASS, replaced.outcome());
        assertEquals(Status.FAIL, onlyDeposed.outcome());
        assertEquals(leaderless(replaced) + 4, leaderless(onlyDeposed), 1e-9);
    }

    @Test
    void theTimeWithoutALeaderLastsBeyondTheLastEvent() {
        RunResult run = run("{at: 3s, crash: all}");

        assertEquals(run.roles().getFirst().atNanos() / 1e9 + 7, leaderless(run), 1e-9);
    }

    @SeededTest(seeds = 100)
    @Tag("proof")
    void answersAreLinearizableUnderAllFaults(Seed seed) {
        Scenario scenario = Scenario.parse("""
                stop: {at: 5s}
                network: {latency: 2ms..40ms, order: any, duplicate: 10%}
                nodes: {n: {run: raft, count: 3}}
                chaos: {faults: 2..8, for: 10ms..1s, to: 4s}
                workload:
                  - {at: 0s, every: 10ms..90ms, do: put, node: {pick: 1, of: n}, key: {one-of: [a, a=b c, ""]}, value: {unique: x= y}}
                  - {at: 0s, every: 10ms..90ms, do: get, node: {pick: 1, of: n}, key: {one-of: [a, a=b c, ""]}}
                expect: [{linearizable: map}, {always: logs-agree}, {metric: requests.done, min: 10}]
                """);

        RunResult run = ScenarioRun.evaluate(scenario.withSeed(seed));

        assertNotEquals(Status.FAIL, run.outcome(), "seed " + seed + ": " + run.verdicts());
    }
}
