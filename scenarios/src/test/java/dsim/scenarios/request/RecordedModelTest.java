package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The models of stored recordings, which were made on loopback.
class RecordedModelTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Path MARKET = RESOURCES.resolve("releases/0.12.0/recordings/live-arbitrage-kraken.rec");

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    /// The students answer on their callers' connections, seconds after their own last message to the same peer.
    @Test
    void aPauseBetweenMessagesIsNoLatency() throws IOException {
        Files.copy(RESOURCES.resolve("recordings/gcd-birthday-election.rec"), directory.resolve("live.rec"));

        String model = dsim().run("export live.rec --format scenario").out();

        Matcher longest = Pattern.compile("latency: [0-9]+us[.][.]([0-9]+)us").matcher(model);
        assertTrue(longest.find() && Long.parseLong(longest.group(1)) < 100_000, model);
        assertEquals("pass", dsim().json("run live.rec").get("verdict").asString());
    }

    @Test
    void aChangedMarketIsComparedByItsOwnNumbers() throws IOException {
        Files.copy(MARKET, directory.resolve("live.rec"));

        assertEquals(
                List.of("verdict", "arbitrage.opportunities", "arbitrage.delay"),
                dsim().json("run live.rec --latency 100ms").get("comparison").findValuesAsString("name"));
    }

    @Test
    void theShortAnswerComparesNoZeros() throws IOException {
        List<String> beforeTheCycle = Files.readAllLines(MARKET).subList(0, 7);
        Files.write(directory.resolve("live.rec"), beforeTheCycle);

        Shell.Said said = dsim().run("run live.rec --latency 100ms --brief");

        said.assertSays(0);
        assertFalse(said.out().contains("Compared"), said.out());
    }
}
