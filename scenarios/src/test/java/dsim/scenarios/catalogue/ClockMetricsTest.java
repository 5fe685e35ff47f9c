package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.ScenarioRun;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The metrics of clocks mean what their names say.
class ClockMetricsTest {
    private static Measured measure(String metric, String client) {
        return Objects.requireNonNull(
                ScenarioRun.evaluate(Scenario.parse("{stop: {at: 2000s}, network: {latency: 10ms..30ms},"
                                + " nodes: {server: {run: time-server}, c: {run: cristian, " + client + "}}}"))
                        .metrics()
                        .get(metric));
    }

    /// The error is half the difference of two uniform delays: w/6 for one attempt, by simulation for the fastest
    /// of 16.
    @ParameterizedTest
    @CsvSource({"1, 3.33", "16, 1.53"})
    void theErrorIsThatOfTheAttemptThatWasUsed(int tries, double millis) {
        Measured error = measure("clock.error", "params: {every: 1s, tries: " + tries + "}");

        assertEquals(millis, error.value().orElseThrow(), 0.06 * millis);
    }

    @Test
    void theOffsetSaysThatItsValueHasNoSign() {
        assertEquals(
                ImmutableMap.of("largest-absolute", 2000.0, "server", 0.0, "c", -2000.0),
                measure("clock.offset", "clock: {offset: -2s}, params: {adjust: none}")
                        .parts());
    }
}
