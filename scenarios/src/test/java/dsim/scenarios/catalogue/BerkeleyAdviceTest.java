package dsim.scenarios.catalogue;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Answer;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BerkeleyAdviceTest {

    private static Scenario clocks(String nodes) {
        return Scenario.parse("measure: [clock.offset]\nstop: {at: 20s}\nnodes:\n" + nodes.indent(2));
    }

    @Test
    void namesTheMasterThatASlaveNeeds() {
        assertThatThrownBy(() -> clocks("Rome: {run: berkeley-slave}\nOslo: {run: berkeley-master}"))
                .hasMessageContaining("params: {master: Oslo}");
    }

    @ParameterizedTest
    @CsvSource({"60s, true, 6667", "30s, false, 12500"})
    void namesAClockThatIsLeftOutOfTheAverage(String offset, boolean isLeftOut, double averageMillis) {
        RunResult result = ScenarioRun.of(clocks("""
                Oslo: {run: berkeley}
                Rome: {run: berkeley, clock: {offset: 30s}}
                Lima: {run: berkeley, clock: {offset: -10s}}
                Pune: {run: berkeley, clock: {offset: %s}}
                """.formatted(offset)));

        String answer = Answer.in(result.sections()).sentences().toString();
        assertEquals(Status.PASS, result.outcome());
        assertEquals(averageMillis, result.metrics().get("clock.offset").parts().get("Oslo"), 2);
        assertEquals(isLeftOut, answer.contains("Pune"), answer);
        assertEquals(isLeftOut, answer.contains("gamma"), answer);
    }
}
