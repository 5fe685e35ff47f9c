package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarketStepsTest {

    /// The cycles begin at 2 s, 4 s, 6.5 s and 10 s, and last 1 s, 80 ms, 500 ms and 400 ms. Connecting takes three
    /// round trips.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            50ms  | []                                        | in time, in time, in time, in time
            80ms  | []                                        | in time, too late, in time, in time
            400ms | []                                        | in time, too late, in time, too late
            450ms | []                                        | in time, too late, in time, too late
            700ms | []                                        | missed, too late, too late, too late
            50ms  | [{at: 5s, crash: detector}]               | in time, in time, missed, missed
            50ms  | [{at: 1s, for: 4s, pause: detector}]      | too late, too late, in time, in time
            50ms  | [{at: 2500ms, for: 3s, crash: detector}]  | in time, missed, in time, in time
            """)
    @Tag("proof")
    void nameTheOutcomeOfEachCycle(String latency, String faults, String outcomes) {
        assertEquals(
                outcomes,
                outcomesWith(
                        Overrides.none().withSet("network.latency=" + latency).withSet("faults=" + faults)));
    }

    /// The partition begins before the second cycle, and the detector restarts after the third cycle.
    @Test
    void aDetectorThatCannotConnectMissesAllFurtherCycles() {
        String faults = "faults=[{at: 3500ms, partition: [detector, all]}, {at: 6s, for: 1s, crash: detector}]";

        assertEquals(
                "in time, missed, missed, missed", outcomesWith(Overrides.none().withSet(faults)));
    }

    /// The line takes 150 ms, so the last price changes at the instant of the find.
    @Test
    void aFindIsInTimeIfItsCycleSurvivesASimultaneousMove() {
        String script = String.join(
                "\\n",
                "0,BTC/USD,50000,50010",
                "0,ETH/USD,2500,2501",
                "2,ETH/BTC,0.0505,0.0506",
                "2.15,ETH/USD,2500,2502");

        assertEquals(
                "in time",
                outcomesWith(Overrides.none()
                        .withSet("nodes.market.params.script=\"" + script + "\"")
                        .withSet("faults=[]")));
    }

    private static String outcomesWith(Overrides changes) {
        AlgorithmRegistry algorithms = AlgorithmRegistry.ofClassPath();
        Scenario scenario = new ScenarioReader(algorithms)
                .read("arbitrage-slow-line.yaml", algorithms.scenarios(), changes)
                .orThrow();
        String steps = String.valueOf(DrawnRun.of(scenario).diagram().scene().get("steps"));
        assertFalse(steps.contains("MarketMoved"), steps);
        return Pattern.compile("in time|too late|missed")
                .matcher(steps)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(", "));
    }
}
