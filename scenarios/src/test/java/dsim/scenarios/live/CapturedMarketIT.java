package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Binance's prices of 2020-04-15, served by a stand-in that reports each broken rule of the protocols. The expected
/// results come from an enumeration of the cycles.
@Tag("proof")
@EnabledIfSystemProperty(named = "markets.data", matches = ".+")
@EnabledIfSystemProperty(named = "markets.server", matches = ".+")
class CapturedMarketIT {

    @TempDir
    private Path directory;

    /// Runs the detector until it has received a price that the stand-in publishes after all others.
    private JsonObject listen(String exchange, String path, String options) throws Exception {
        String data = Path.of(System.getProperty("markets.data"), "binance-2020-04-15-")
                .toString();
        Process server = new ProcessBuilder(
                        "python3",
                        System.getProperty("markets.server"),
                        exchange,
                        "--pairs",
                        data + "exchangeInfo.json.gz",
                        "--prices",
                        data + "ticker24hr.json.gz",
                        "--fragment",
                        "100",
                        "--change",
                        "0:ETH/BTC:0.001:777")
                .start();
        try (BufferedReader log = server.inputReader(StandardCharsets.UTF_8);
                Running run = Shell.in(directory)
                        .start(("live arbitrage ws://127.0.0.1:" + log.readLine() + path + " --exchange " + exchange
                                        + " --silence-after 5min --record x.rec --json " + options)
                                .split(" ", -1))) {
            Shell.Said said =
                    run.records(directory.resolve("x.rec"), "bid 0.001 ask 777").stop();
            server.toHandle().destroy();
            said.assertSays(0);
            assertEquals(
                    List.of(), log.lines().filter(line -> line.contains("RULE")).toList());
            Shell.in(directory).run("replay", "x.rec").assertSays(0);
            return JsonParser.object().from(said.out());
        } finally {
            server.destroy();
        }
    }

    @ParameterizedTest
    @CsvSource({"0.075%, -0.05645", "0.1%, -0.13144"})
    void findsTheBestTriangle(String fee, double percent) throws Exception {
        JsonObject report = listen("kraken", "/v2", "--currencies all --fee " + fee);

        JsonObject miss = report.getObject("nearestMiss");
        assertEquals(602, report.getObject("market").getInt("pairs"));
        assertEquals("BTC → ONG → USDT → BTC", miss.get("cycle"));
        assertEquals(1.0016876, miss.getDouble("factorBeforeFees"), 1e-7);
        assertEquals(1 + percent / 100, miss.getDouble("factor"), 1e-7);
    }

    @ParameterizedTest
    @CsvSource({"0.0604%, BTC → ONG → USDT → ETH → RLC → BTC", "0.0606%, ''"})
    void findsTheLastCycleThatPays(String fee, String cycles) throws Exception {
        JsonArray found =
                listen("kraken", "/v2", "--currencies all --fee " + fee).getArray("opportunities");

        assertEquals(
                cycles,
                found.stream()
                        .map(each -> ((JsonObject) each).getString("cycle"))
                        .collect(Collectors.joining()));
    }

    @Test
    void followsTheRulesOfBinance() throws Exception {
        assertEquals(
                1,
                listen("binance", "/stream", "--fee 0.1%").getObject("market").getInt("updates"));
    }
}
