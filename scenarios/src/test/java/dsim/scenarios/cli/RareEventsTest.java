package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Sweeps of a request and its answer at 1 % loss: a run drops 1 - 0.99² = 0.0199 messages in the mean.
class RareEventsTest {

    private Shell shell;

    @BeforeEach
    void writeScenario(@TempDir Path directory) throws IOException {
        shell = Shell.in(directory);
        Files.writeString(directory.resolve("rare.yaml"), """
                stop: {at: 10s}
                network: {latency: 10ms, loss: 1%}
                nodes: {server: {run: uppercase-server}, client: {run: uppercase-client, params: {text: hello}}}
                expect: [{at: end, metric: messages.dropped, max: 0}]
                measure: [messages.dropped, dropped.by-reason]
                """);
        Files.writeString(directory.resolve("election.yaml"), """
                stop: {at: 3s}
                network: {latency: 5ms..20ms, loss: 3%}
                nodes: {p: {run: bully, count: 3, params: {probe-every: never}}}
                measure: [election.duration]
                """);
    }

    @Test
    void doNotStopASweepEarly() {
        shell.run("sweep", "rare.yaml", "--seeds", "4..33", "--until-width", "messages.dropped=0.005")
                .assertSays(ExitCode.OK, "30 of 30 runs", "no interval where all runs", "The seeds ended before");
    }

    @Test
    void lieWithinTheirIntervals() {
        JsonNode point = JsonMapper.shared()
                .readTree(shell.run("sweep", "rare.yaml", "--seeds", "1..1000", "--json")
                        .out())
                .at("/points/0");

        for (String metric : List.of("messages.dropped", "dropped.by-reason")) {
            double low = point.get(metric).get("low").asDouble();
            assertTrue(
                    0 <= low
                            && low < 0.0199
                            && 0.0199 < point.get(metric).get("high").asDouble(),
                    metric);
        }
    }

    /// At 3 % loss, 3,000 elections of three nodes took 0.0183 s in the mean, and at most 0.02 s without a timeout.
    @Test
    void widenTheIntervalOfATimeBeforeTheyAreSeen() {
        String[] sweep = {"sweep", "election.yaml", "--seeds", "1..30", "--json"};

        JsonNode duration = JsonMapper.shared().readTree(shell.run(sweep).out()).at("/points/0/election.duration");

        assertTrue(duration.get("mean").asDouble() < 0.02, duration.toString());
        assertTrue(duration.get("high").asDouble() > 0.0183, duration.toString());
    }

    @Test
    void areGroupedIfManyRunsFail() {
        Shell.Said said = shell.run("sweep", "rare.yaml", "--seeds", "1..200", "--set", "network.loss=100%");

        said.assertSays(ExitCode.FAILED, "1, 2, 3, 4, 5, ...");
        assertEquals(
                1, said.out().lines().filter(line -> line.contains("--seed ")).count());
    }
}
