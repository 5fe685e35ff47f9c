package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailureTest {

    /// Each node that is cut off becomes a second leader beside p4.
    private static RunResult run(String cutOff, String otherFault, String checks) {
        return ScenarioRun.evaluate(Scenario.parse("""
            stop: {at: 30s}
            nodes: {p: {run: bully, count: 4, params: {probe-every: 1s}}}
            faults: [{at: 1s, partition: {blocks: [%s, all]}}, %s]
            expect: [%s]
            """.formatted(cutOff, otherFault, checks)));
    }

    @Test
    void twoLeadersFailAlikeInEitherOrderButOtherLeadersDoNot() {
        String check = "{finally: at-most-one-leader}";
        Failure failure = Failure.of(run("p1", "", check)).orElseThrow();

        Failure swapped =
                failure.in(run("p1", "{at: 20s, for: 1ms, crash: p4}", check)).orElseThrow();

        assertNotEquals(failure.nodes().getFirst(), swapped.nodes().getFirst());
        assertEquals(Optional.empty(), failure.in(run("p2", "", check)));
    }

    @Test
    void tellsChecksWithTheSameWordingApart() {
        RunResult result = run("p1", "", "{finally: leader-agreed}, {finally: leader-agreed, says: Again.}");

        Failure second = Failure.of(result).orElseThrow().movedTo(1).in(result).orElseThrow();

        assertEquals(Optional.of(result.scenario().claims().get(1)), second.claimIn(result));
    }
}
