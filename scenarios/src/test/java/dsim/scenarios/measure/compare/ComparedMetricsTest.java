package dsim.scenarios.measure.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Value;
import dsim.scenarios.measure.compare.ComparedMetrics.Pair;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.storage.Results;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparedMetricsTest {

    private static Pair pair(String name, int a, int b) {
        return new Pair(name, "", new Value.Quantity(a, 0, ""), new Value.Quantity(b, 0, ""));
    }

    private static ComparedMetrics of(Pair... pairs) {
        return new ComparedMetrics(ImmutableList.copyOf(pairs));
    }

    private static Results results(Map<String, Integer> metrics) {
        ImmutableMap.Builder<Results.Key, Object> values = ImmutableMap.builder();
        metrics.forEach((name, value) ->
                values.put(new Results.Key(Results.METRICS, name, Results.VALUE), new BigDecimal(value)));
        return new Results(values.buildOrThrow());
    }

    @Test
    void areTheMetricsOfBothRunsWithTheAlgorithmsMetricsFirst() {
        RunResult run = ScenarioRun.of(Scenario.parse("""
                stop: {at: 5s}
                nodes: {p: {run: bully, count: 3, params: {initial-leader: none}}}
                """));
        Results all = results(Map.of("messages.sent", 7, "election.count", 1));
        Results fewer = results(Map.of("messages.sent", 9));

        assertEquals(of(pair("election.count", 1, 1), pair("messages.sent", 7, 7)), ComparedMetrics.of(run, all, all));
        assertEquals(of(pair("messages.sent", 7, 9)), ComparedMetrics.of(run, all, fewer));
        assertEquals(of(pair("messages.sent", 9, 7)), ComparedMetrics.of(run, fewer, all));
    }

    @Test
    void leadWithTheFirstMetricAndThenOnlyWithDifferences() {
        Pair first = pair("first", 1, 1);
        Pair different = pair("different", 3, 4);

        ComparedMetrics metrics = of(first, pair("equal", 2, 2), different, pair("last", 5, 6));

        assertEquals(List.of(first, different), metrics.leading(2));
    }

    @Test
    void leadWithAPartThatTheScenarioNamesFirst() {
        Pair part = pair("messages.by-type.Election", 60, 127);
        Pair next = pair("election.messages", 149, 288);

        assertEquals(
                List.of(part, next),
                of(part, next, pair("messages.by-type", 474, 600)).leading(2));
    }

    @Test
    void leadWithADifferentPartOfAnEqualMetric() {
        Pair first = pair("first", 1, 1);
        Pair part = pair("time.peer", 2, 3);

        assertEquals(List.of(first, part), of(first, pair("time", 9, 9), part).leading(2));
    }

    @ParameterizedTest
    @CsvSource({"time, time.peer", "overlay.alpha.quoted, overlay.alpha"})
    void countAMetricAndItsPartOnce(String first, String second) {
        ComparedMetrics metrics = of(pair(first, 1, 1), pair(second, 2, 3), pair("next", 4, 5), pair("last", 6, 7));

        assertEquals(metrics.pairs().subList(0, 3), metrics.leading(2));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "0, 1, false", "1, 1, false"})
    void beginWithZerosOnlyIfTheFirstMetricIsZeroInBothRuns(int a, int b, boolean expected) {
        assertEquals(expected, of(pair("first", a, b), pair("second", 0, 0)).beginsWithZeros());
    }
}
