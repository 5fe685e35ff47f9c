package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that restarts while answers are on their way does not take them for answers to its new requests.
class RestartedRequestsTest {
    private static void assertPasses(String yaml) {
        Scenario scenario = Scenario.parse(yaml);
        for (int seed = 1; seed <= 40; seed++) {
            RunResult run = ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed)));
            assertEquals(Status.PASS, run.outcome(), "seed " + seed + ": " + run.verdicts());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kept", "lost"})
    void inCristian(String state) {
        assertPasses("""
                stop: {at: 1s}
                network: {latency: 5ms..20ms}
                nodes: {server: {run: time-server}, c: {run: cristian}}
                faults: [{at: 1ms, crash: c}, {at: 21ms, restart: c, state: %s}]
                expect: [{always: within-bound}]
                """.replace("%s", state));
    }

    @Test
    void inBerkeley() {
        assertPasses("""
                stop: {at: 2s}
                network: {latency: 5ms..20ms}
                nodes: {n: {run: berkeley, count: 3}}
                faults: [{at: 1ms, crash: n1}, {at: 21ms, restart: n1, state: lost}]
                expect: [{always: within-bound}]
                """);
    }

    /// An answer of another type than the request expects would make the node throw.
    @Test
    void inChord() {
        assertPasses("""
                stop: {at: 1s}
                network: {latency: 5ms..20ms}
                nodes: {n: {run: chord, count: 4, params: {begin: complete, successors: 2, stabilise-every: 100ms}}}
                faults: [{at: 101ms, for: 15ms, crash: n1}]
                """);
    }
}
