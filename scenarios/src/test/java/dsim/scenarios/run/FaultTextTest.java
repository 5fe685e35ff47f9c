package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.fault.FaultReport;
import dsim.scenarios.model.Scenario;
import org.junit.jupiter.api.Test;

class FaultTextTest {

    @Test
    void namesAFaultAgainAtItsEnd() {
        Scenario scenario = Scenario.parse("""
            stop: {at: 5s}
            nodes: {p: {run: bully, count: 3}}
            faults: [{at: 0s, for: 3s, partition: {of: p, into: 3}}]
            """);
        FaultReport.Line fault = ScenarioRun.of(scenario).ledger().lines().get(0);
        FaultText text = new FaultText(scenario);

        assertTrue(text.endOf(fault).contains(text.inStory(fault)), text.endOf(fault));
    }
}
