package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;
import dsim.document.Chart;
import dsim.scenarios.run.Gremlins;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunChartsTest {

    /** Two nodes send to all, themselves included, once a second from the first second on. */
    @ParameterizedTest
    @ValueSource(ints = {25, 30, 45, 60, 100})
    void showMessagesOfEachSecondAtAConstantRate(int seconds) {
        RunTimeline timeline = new RunTimeline();
        RunResult result = ScenarioRun.of(
                Gremlins.scenario("periodic", "{stop: {at: " + seconds + "s}, nodes: {g: {run: gremlins, count: 2}}}"),
                timeline);

        Chart messages = (Chart) new RunCharts(result, timeline).sections().get(0);

        assertEquals(
                ImmutableSet.of(4.0),
                messages.series().get(0).y().stream().skip(1).boxed().collect(ImmutableSet.toImmutableSet()));
    }
}
