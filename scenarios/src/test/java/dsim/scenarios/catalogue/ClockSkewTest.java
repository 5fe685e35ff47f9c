package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The largest distance of two clocks that follow a server: 2ε + 2ρτ, where ε is half the difference of the delays. */
class ClockSkewTest {

    /** One clock hears the server late and runs slow, the other is heard late and runs fast. */
    private static final String WORST_CASE = """
            stop: {at: 10min}
            network:
              latency: %1$dms
              links:
                - {from: server, to: slow, latency: %2$dms}
                - {from: fast, to: server, latency: %2$dms}
            nodes:
              server: {run: time-server}
              slow: {run: cristian, clock: {drift: -%3$dppm}, params: {min-delay: %1$dms, max-drift: %3$d, every: %4$ds}}
              fast: {run: cristian, clock: {drift: %3$dppm}, params: {min-delay: %1$dms, max-drift: %3$d, every: %4$ds}}
            expect: [{always: within-bound}, {always: clocks-within-bound}]
            """;

    /// Without drift and with equal delays, each correction is exact. So only the faults and offsets make a skew.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100s | ''                                             | 0
            100s | {at: 21s, clock: {node: a, step: 2s}}          | 2000
            100s | {at: 21s, clock: {node: server, step: -3s}}    | 3000
            100s | {at: 21s, clock: {node: a, step: 2s}}, {at: 110s, crash: [a, late]} | 2000
            0s   | {at: 0s, for: 50s, partition: [[late], [server, a]]} | 0
            0s   | {at: 0s, for: 50s, partition: [[late], [server, a]]}, {at: 21s, clock: {node: a, step: 2s}} | 2000
            0s   | {at: 0s, partition: [[late], [server, a]]}     | 7000
            0s   | {at: 0s, partition: [[late], [server, a]]}, {at: 21s, clock: {node: late, step: -6s}} | 7000
            """)
    void countsEachClockFromItsFirstCorrectionAndNeverForgets(String start, String faults, double expectedMillis) {
        String yaml = """
                stop: {at: 120s}
                network: {latency: 5ms}
                nodes:
                  server: {run: time-server}
                  a: {run: cristian, clock: {offset: -20s}, params: {every: 10s}}
                  late: {run: cristian, start: %s, clock: {offset: 7s}, params: {every: 10s}}
                faults: [%s]
                """.formatted(start, faults);

        RunResult result = ScenarioRun.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("late.yaml", yaml)
                .orThrow());

        assertEquals(
                expectedMillis,
                Objects.requireNonNull(result.metrics().get("clock.skew"))
                        .value()
                        .orElseThrow(),
                0.001);
    }

    @ParameterizedTest
    @CsvSource({"1, 5, 50, 60, 10", "2, 10, 100, 30, 14", "10, 10, 200, 100, 40", "1, 101, 0, 10, 100"})
    void reachesItsBoundAndNeverExceedsIt(int least, int most, int driftPpm, int seconds, double expectedMillis) {
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("worst.yaml", WORST_CASE.formatted(least, most, driftPpm, seconds))
                .orThrow();

        RunResult result = ScenarioRun.of(scenario);

        double skew = Objects.requireNonNull(result.metrics().get("clock.skew"))
                .value()
                .orElseThrow();
        double perSecond = 2 * driftPpm / 1e3; // clocks are read once a second
        assertEquals(expectedMillis, skew, 1.1 * perSecond + 0.001);
        assertEquals(
                true, result.verdicts().stream().allMatch(verdict -> verdict.holds()), result.verdicts()::toString);
    }
}
