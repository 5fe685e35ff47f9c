package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Fees and the prices of exchanges, in the simulator and in tables.
class ExchangeLessonTest {

    private static final String TRIANGLE = "pair,bid,ask\nEUR/USD,1,1.1\nEUR/GBP,0.9,1\nGBP/USD,1.25,1.3";

    @TempDir
    private Path directory;

    private JsonObject json(String command) throws JsonParserException {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        said.assertSays(0);
        return JsonParser.object().from(said.out());
    }

    private static List<String> column(JsonObject report, String key) {
        return report.getArray("sightings").stream()
                .map(row -> String.valueOf(((JsonObject) row).get(key)))
                .toList();
    }

    /// The cycles of the script last 1 s, 80 ms, 500 ms and 400 ms, and the detector is down during the third.
    @ParameterizedTest
    @CsvSource({"50, in time, 0.75", "150, already ended, 0.5"})
    void seesEachCycleOneLatencyLate(int millis, String ofShortest, double recall) throws Exception {
        JsonObject report = json("run arbitrage-slow-line --latency " + millis + "ms");

        String nanos = millis + "000000";
        assertEquals(List.of(nanos, nanos, "null", nanos), column(report, "delay"));
        assertEquals(List.of("1000000000", "80000000", "500000000", "400000000"), column(report, "lasted"));
        assertEquals(List.of("in time", ofShortest, "missed", "in time"), column(report, "outcome"));
        assertEquals(recall, report.getObject("metrics").getDouble("arbitrage.recall"));
        assertEquals(
                millis / 1000.0,
                report.getObject("metrics").getObject("arbitrage.delay").getDouble("max"));
    }

    /// The last cycle begins at 10 s, and its price takes 150 ms.
    @ParameterizedTest
    @CsvSource({"10100ms, true", "10200ms, false"})
    void saysIfTheRunEndsBeforeAPriceArrives(String end, boolean isTooEarly) {
        String answer = Shell.in(directory)
                .run("run", "arbitrage-slow-line", "--set", "stop.at=" + end, "--brief")
                .out();

        assertEquals(isTooEarly, answer.replaceAll("\\s+", " ").contains("prices of 1 missed"), answer);
    }

    @ParameterizedTest
    @CsvSource({
        "--crash=detector@9s, false",
        "--partition=detector@9s, false",
        "--loss=100%, false",
        "--latency=3s, true"
    })
    void advisesNoLaterEndIfTheLineIsDown(String change, boolean isSlow) {
        Shell.Said said = Shell.in(directory)
                .run("run", "arbitrage-slow-line", "--set=faults=[]", change, "--until=1min", "--brief");

        assertFalse(said.out().contains("with --until"), said.out());
        assertEquals(isSlow, said.out().contains("--silence-after"), said.out());
    }

    @Test
    void theMarketMovesOnWhileTheExchangeIsDown() throws Exception {
        JsonObject report = json(
                "run arbitrage-slow-line --set faults[0].crash=market --set faults[1].restart=market --latency 1ms");

        assertEquals(List.of("2000000000", "4000000000", "10000000000"), column(report, "began"));
        assertEquals(1, report.getArray("gaps").size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pair,bid,ask\n1INCH/USDT,0.4,0.5\n1INCH/T,3,4\nT/USDT,0.17,0.18\nOLD/USDT,9,0\nOLD/T,0.1,0.2",
                "1INCH-USDT,0.49,0.5\n1INCH-T,3.0,3.1\nT-USDT,0.17,0.171",
                "symbol,baseAsset,quoteAsset,price\nX,1INCH,USDT,0.5\nX,1INCH,T,3\nX,T,USDT,0.17\nX,OLD,T,0.000",
                "1INCH,USDT,0.5\n1INCH,T,3\nT,USDT,0.17",
                "time,1INCH/USDT,1INCH/T,T/USDT\n0,0.5,3,0.17",
                ",1INCH,T,USDT\n1INCH,1,3,0.4\nT,0.2,1,0.17\nUSDT,2,5,1"
            })
    void chargesTheFeeInATableWithLongCodes(String table) throws Exception {
        Files.writeString(directory.resolve("t.csv"), table);

        JsonArray found = json("live arbitrage --offline t.csv --fee 0.1%").getArray("opportunities");
        JsonObject miss = json("live arbitrage --offline t.csv --fee 1%").getObject("nearestMiss");

        assertEquals(1, found.size());
        assertEquals("1INCH → T → USDT → 1INCH", found.getObject(0).get("cycle"));
        assertEquals(1.02 * Math.pow(0.999, 3), found.getObject(0).getDouble("factor"), 1e-12);
        assertEquals(1.02 * Math.pow(0.99, 3), miss.getDouble("factor"), 1e-12);
    }

    @Test
    void searches1024CurrenciesAndShowsAnAskWithItsOwnPair() throws Exception {
        String others = IntStream.range(0, 1021)
                .mapToObj(i -> "COIN" + i + "/USD,1,2\n")
                .collect(Collectors.joining());
        Files.writeString(
                directory.resolve("t.csv"),
                "pair,bid,ask\n" + others + "EUR/USD,1,1.1\nEUR/GBP,0.9,1\nGBP/USD,1.25,1.3");

        JsonObject purchase =
                json("live arbitrage --offline t.csv").getArray("steps").getObject(0);

        assertEquals(
                List.of("USD", "EUR/USD", 1.1),
                List.of(purchase.get("from"), purchase.get("pair"), purchase.getDouble("pairPrice")));
    }

    @Test
    void keepsTheReleasedFieldsOfAnAskInATable() throws Exception {
        Files.writeString(directory.resolve("t.csv"), TRIANGLE);

        JsonObject report = json("live arbitrage --offline t.csv");

        JsonObject purchase = report.getArray("steps").getObject(0);
        assertEquals("USD/EUR", purchase.get("market"));
        assertEquals(1 / 1.1, purchase.getDouble("price"));
    }

    @Test
    void doesNotWarnIfNothingPaysAfterFees() throws Exception {
        Files.writeString(directory.resolve("t.csv"), TRIANGLE);

        JsonObject report = json("live arbitrage --offline t.csv --fee 1%");

        assertEquals(List.of(), report.getArray("opportunities"));
        assertEquals(List.of(), report.getArray("warnings"));
    }

    @Test
    void reportsOneCycleForOneWrongPriceDespiteAHighFee() throws Exception {
        String others = IntStream.range(0, 5)
                .mapToObj(i -> "COIN" + i + "/BTC,1\nCOIN" + i + "/ETH,1\nCOIN" + i + "/USD,1\n")
                .collect(Collectors.joining());
        Files.writeString(directory.resolve("t.csv"), "pair,price\n" + others + "BTC/USD,1\nETH/USD,1\nETH/BTC,1.03");

        assertEquals(
                1,
                json("live arbitrage --offline t.csv --fee 0.8%")
                        .getArray("opportunities")
                        .size());
    }

    private JsonObject runOnKraken(String fee, String... rows) throws Exception {
        Files.writeString(
                directory.resolve("m.yaml"), """
                stop: {at: 12s}
                network: {latency: 1ms}
                nodes:
                  market: {run: currency-exchange, params: {script: "ROWS"}}
                  detector: {run: arbitrage, params: {feed: market, exchange: kraken, fee: FEE}}
                expect: [{always: no-false-loops}]
                measure: [arbitrage.delay]
                """.replace("FEE", fee).replace("ROWS", String.join("\\n", rows)));
        return json("run m.yaml");
    }

    /// The bid at 2 s makes two cycles pay. The detector reports the second one only when the first has ended, at 7 s.
    @Test
    void doesNotChargeTheLineForACycleThatWasHeldBack() throws Exception {
        JsonObject report = runOnKraken(
                "0.1%",
                "0, EUR/USD, 1.25, 1.2501",
                "0, BTC/USD, 50000, 50010",
                "0, BTC/EUR, 40000, 40010",
                "0, ETH/USD, 2500, 2501",
                "0, ETH/EUR, 2000, 2004",
                "0, ETH/BTC, 0.05, 0.0501",
                "2, ETH/BTC, 0.0503, 0.0504",
                "7, ETH/USD, 2500, 2530");

        assertEquals(List.of("2000000000", "2000000000"), column(report, "began"));
        assertEquals(List.of("1000000", "1000000"), column(report, "delay"));
        assertEquals(
                0.001, report.getObject("metrics").getObject("arbitrage.delay").getDouble("max"));
    }

    @ParameterizedTest
    @CsvSource({"usual, 1.01, true", "usual, 1.2, false", "usual, 0.9, false", "0%, 0.9, false"})
    void offersToDropTheFeeIfOnlyTheFeeHidesTheCycles(String fee, double bid, boolean isOffered) throws Exception {
        JsonObject report =
                runOnKraken(fee, "0, BTC/USD, 1, 1.001", "0, ETH/USD, 1, 1.001", "0, ETH/BTC, " + bid + ", 2");

        assertEquals(isOffered, report.get("answer").toString().contains("--fee"));
    }

    @ParameterizedTest
    @CsvSource({"usual, USDC, true", "usual, EUR, true", "usual, ETH, false", "0.2%, USDC, false"})
    void namesKrakensLowerFeeWhereItApplies(String fee, String third, boolean isNamed) throws Exception {
        JsonObject report =
                runOnKraken(fee, "0, BTC/USD, 1, 2", "0, " + third + "/USD, 1, 2", "0, BTC/" + third + ", 1, 2");

        assertEquals(isNamed, report.get("answer").toString().contains("stablecoins"));
    }
}
