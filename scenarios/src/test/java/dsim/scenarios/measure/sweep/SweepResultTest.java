package dsim.scenarios.measure.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.SeedList;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepResultTest {

    /// Three nodes agree on a leader, so the first check holds, the second fails, and the third waits for a crash.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # check                                             | runs | complete | interrupted
        finally: leader-agreed                              | 1    | PASS     | INCONCLUSIVE
        finally: two-leaders                                | 1    | FAIL     | FAIL
        eventually: leader-agreed, within: 9s, after: crash | 1    | VACUOUS  | INCONCLUSIVE
        finally: leader-agreed                              | 0    | VACUOUS  | INCONCLUSIVE
        """)
    void hasNoVerdictAfterAnInterruptionUnlessARunHasFailed(String check, int runs, Status whole, Status interrupted) {
        String yaml = "stop: {at: 5s}\nnodes: {p: {run: bully, count: 3}}\nexpect: [{" + check + "}]"
                + (check.contains("crash") ? "\nfaults: [{at: 4900ms, crash: leader}]" : "");
        Scenario scenario = Scenario.parse(yaml);
        SweepPoint point = new SweepPoint(ImmutableMap.of(), scenario, yaml, PlannedFaultsOnly.NONE);
        SweepPlan plan = new SweepPlan(ImmutableList.of(point), SeedList.range(scenario.seed(), 1), Optional.empty());
        RunSummary run = RunSummary.of(Judgement.ofSingleRun(scenario, ScenarioRun.evaluate(scenario)));
        ImmutableList<ImmutableList<RunSummary>> finished =
                ImmutableList.of(ImmutableList.copyOf(Collections.nCopies(runs, run)));

        assertEquals(whole, new SweepResult(plan, finished, true).outcome());
        assertEquals(interrupted, new SweepResult(plan, finished, false).outcome());
    }
}
