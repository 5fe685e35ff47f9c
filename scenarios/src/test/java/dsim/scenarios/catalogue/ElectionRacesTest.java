package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import org.junit.jupiter.api.Test;

/// Races that a storm has found in the shipped elections.
class ElectionRacesTest {

    @Test
    void aRingDoesNotAcceptALapThatHasMissedTheReturnOfItsLeader() {
        assertEquals(Status.PASS, ScenarioRun.evaluate(Scenario.parse("""
        seed: 26
        stop: {at: 11s}
        network: {latency: 5ms..40ms}
        nodes:
          p: {run: ring, count: 5, params: {answer-within: 100ms, initial-leader: none}}
          late: {run: ring, start: {at: 5s}, params: {answer-within: 100ms, initial-leader: none}}
        faults: [{at: 7.27s, for: 1ms, crash: p3}, {at: 7.292s, for: 148ms, crash: late}]
        expect: [{finally: leader-agreed}]
        """)).outcome());
    }

    @Test
    void aMemberOfAGcdFindsItsLeaderAfterAWrongGuess() {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        Scenario scenario = new ScenarioReader(registry)
                .read(
                        "gcd-nonsense.yaml",
                        registry.scenarios(),
                        Overrides.none().withSet("chaos.storm=true").withSeed("27"))
                .orThrow();

        assertEquals(Status.PASS, ScenarioRun.evaluate(scenario).outcome());
    }
}
