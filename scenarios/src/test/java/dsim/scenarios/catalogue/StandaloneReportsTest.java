package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.algorithm.Algorithm;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A program may ask an algorithm for its reports without knowing about shared aggregates. */
class StandaloneReportsTest {

    private static <C extends Record> ReportObserver firstReport(Scenario scenario, Algorithm<C, ?, ?> algorithm) {
        return algorithm
                .reportObservers(scenario.deployment(algorithm))
                .values()
                .iterator()
                .next();
    }

    @Test
    void aReportAloneGivesTheAnswerOfTheRun() {
        Scenario scenario =
                Scenario.parse("{stop: {at: 5s}, nodes: {n: {run: chord, count: 4, params: {lookup-every: 1s}}}}");
        ReportObserver report = firstReport(scenario, scenario.groups().get(0).algorithm());

        RunResult run = ScenarioRun.of(scenario, report);

        List<String> sentences = Answer.in(report.sections()).sentences();
        assertFalse(sentences.isEmpty());
        assertEquals(Answer.in(run.sections()).sentences(), sentences);
    }
}
