package dsim.scenarios.measure.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.RunSummary;
import org.junit.jupiter.api.Test;

class SweepFailuresTest {

    @Test
    void givesTheAdviceOfASingleRun() {
        Scenario scenario = Scenario.parse("""
            stop: {at: 15s}
            nodes: {p: {run: ring, count: 4}}
            faults: [{at: 3s, crash: leader}]
            expect: [{finally: leader-agreed}]
            """);
        RunSummary run = RunSummary.of(Judgement.ofSingleRun(scenario, ScenarioRun.evaluate(scenario)));

        assertTrue(SweepFailures.explanation(scenario, run).toString().contains("probe-every"));
    }
}
