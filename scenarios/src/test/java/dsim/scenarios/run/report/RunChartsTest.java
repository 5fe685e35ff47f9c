package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.document.ArrowDiagram;
import dsim.document.Chart;
import dsim.scenarios.run.Gremlins;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import org.junit.jupiter.api.Test;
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

        Chart messages = (Chart)
                new RunCharts(result, timeline, ImmutableMap.of()).sections().get(0);

        assertEquals(
                ImmutableSet.of(4.0),
                messages.series().get(0).y().stream().skip(1).boxed().collect(ImmutableSet.toImmutableSet()));
    }

    @Test
    void giveALineToAKnownMemberWithoutMessages() {
        RunTimeline timeline = new RunTimeline();
        RunResult result = ScenarioRun.of(
                Gremlins.scenario("periodic", "{stop: {at: 2s}, nodes: {g: {run: gremlins, count: 2}}}"), timeline);

        RunCharts charts = new RunCharts(result, timeline, ImmutableMap.of("127.0.0.1:7", "silent"));

        assertEquals(
                List.of("g1", "g2", "silent"), ((ArrowDiagram) charts.figures().getFirst()).lanes());
    }
}
