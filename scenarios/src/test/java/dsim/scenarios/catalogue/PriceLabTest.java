package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The arbitrage lab with a student's own prices.
class PriceLabTest {

    private static final String LAB = "run arbitrage-bellman-ford --json --set nodes.feed.params.script=prices.csv";
    private static final String CYCLE = "EUR,USD,1.10\nGBP,USD,1.25\nEUR,GBP,0.90\n";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "9, seed=1, 10, 1",
        "9, network.latency=600ms, 19, 1",
        "9, network.latency=550ms..700ms, 19, 1",
        "9, network.latency=400ms, 10, 1",
        "10, seed=1, 20, 1",
        "86400, seed=1, 86410, 1",
        "8, nodes.detector.start.at=5s, 18, 1",
        "30, stop.at=10s, 10, 0",
        "30, stop.at=10min, 600, 1",
        "0, nodes.detector.count=3, 10, 3"
    })
    void playsTheWholeFileOnceForEachDetectorUnlessItIsStopped(int cycleAt, String change, long seconds, int found)
            throws IOException {
        JsonNode report = json(run("0,EUR,USD,1.10\n" + CYCLE.replaceAll("(?m)^", cycleAt + ","), " --set " + change));

        assertEquals(seconds * 1_000_000_000, report.get("virtualNanos").asLong());
        assertEquals(found, found(report));
    }

    @ParameterizedTest
    @CsvSource({
        "at: 5s, at-least: 2s, 32",
        "done-between: 5s..9s, at-least: 2s, 32",
        "when: quiescent, at-least: 2s, 32",
        "at-least: 2s, at: 5s, 5"
    })
    void aVariantReplacesTheEndOfItsBase(String inherited, String own, long seconds) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), "0,EUR,USD,1.1\n30,EUR,USD,1.2\n");
        Files.writeString(
                directory.resolve("base.yaml"),
                "stop: {" + inherited
                        + "}\nnodes: {feed: {run: pricefeed, params: {script: prices.csv}}, d: {run: arbitrage, params: {feed: feed}}}");
        Files.writeString(directory.resolve("variant.yaml"), "use: base.yaml\nstop: {" + own + "}");

        JsonNode report = json(Shell.in(directory).run("run", "variant.yaml", "--json"));

        assertEquals(seconds * 1_000_000_000, report.get("virtualNanos").asLong());
    }

    @ParameterizedTest
    @CsvSource({"100, false, 0", "101, true, 0", "255, true, 0", "257, true, 4"})
    @Tag("proof")
    void namesTheLimitsThatItReaches(int pairs, boolean isCycleLimitReached, int beyond) throws IOException {
        String prices = IntStream.range(0, pairs)
                .mapToObj(PriceTable::name)
                .map(name -> "USD," + name + ",1.01\n" + name + ",USD,1.01\n")
                .collect(Collectors.joining());

        JsonNode search = json(run(prices, " --set nodes.detector.params.search=incremental"))
                .get("search");

        assertEquals(isCycleLimitReached, search.get("isCycleLimitReached").asBoolean());
        assertEquals(beyond, search.get("quotesBeyondLimit").asInt());
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 1"})
    void aToleranceLeavesOnlyThePlantedCycleOfARoundedTable(int seed, int cycles) throws IOException {
        JsonNode report = json(run(new PriceTable(20, seed).csv(), " --set nodes.detector.params.tolerance=0.02"));

        assertEquals(cycles, found(report));
    }

    /// The last row arrives late. It refutes the assumption that a dollar buys 1 / 1.1 euros, unless its price is good
    /// enough.
    @ParameterizedTest
    @CsvSource({"0, 0.85, fail", "0, 0.90, pass", "0.5, 0.85, pass"})
    void noticesACycleThatNeededAnAssumedPrice(String quotedAt, String price, String verdict) throws IOException {
        String prices = CYCLE.replaceAll("(?m)^", "0,") + "0.5,USD,JPY,150\n" + quotedAt + ",USD,EUR," + price + "\n";

        assertEquals(verdict, json(run(prices, "")).get("verdict").asString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "base,quote,price\nAUD,AUD,1\nAUD,USD,0.5\nUSD,AUD,2\nUSD,USD,1.0\n",
                ",AUD,USD\nAUD,1,0.5\nUSD,2,1\n",
                ",AUD,USD\nAUD,,0.5\nUSD,2,\n",
                "pair,bid,ask\nAUD/USD,0.5,0.51\n"
            })
    void readsAnOrdinaryTableWithoutComplaint(String prices) throws IOException {
        Shell.Said said = run(prices, "");

        assertEquals("", said.err());
        assertEquals(2, json(said).at("/metrics/arbitrage.quotes/value").asInt());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dollar,Euro,0.9\nEuro,Yen,160\n",
                "0,Dollar,Euro,0.9\n",
                "time,base,quote,price\n0,Dollar,Euro,0.9\n",
                ",Dollar,Euro,Yen,Pound\nDollar,1,0.9,150,0.8\nEuro,1.1,1,160,0.9\n"
            })
    void saysWhyItRefusesAWord(String prices) throws IOException {
        run(prices, "").assertSays(2, "a currency in capitals");
    }

    @Test
    void saysWhyItRefusesAJoinedPair() throws IOException {
        run("symbol,price\nETHBTC,0.1\nTFUELBTC,3\n", "").assertSays(2, "Put a slash");
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,rate\nBTC,USD,3\nTFUEL,USD,0.1\n", "pair,price\nTFUEL/USDT,3\n"})
    void saysWhyItRefusesALongName(String prices) throws IOException {
        run(prices, "").assertSays(2, "format has three letters");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void readsItsPricesFromAPipe() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("source"), CYCLE);
        assertEquals(
                0,
                new ProcessBuilder("mkfifo", "prices.csv")
                        .directory(directory.toFile())
                        .start()
                        .waitFor());
        Process writer = new ProcessBuilder("cp", "source", "prices.csv")
                .directory(directory.toFile())
                .start();
        try {
            assertEquals(1, found(json(Shell.in(directory).run(LAB.split(" ")))));
        } finally {
            writer.destroy();
        }
    }

    @Test
    void countsTheFindersAmongManyDetectors() throws IOException {
        Shell.Said said = run(CYCLE, " --set nodes.detector.count=6 --set network.loss=50% --seed 3");
        JsonNode report = JsonMapper.shared().readTree(said.out());

        assertEquals("vacuous", report.get("verdict").asString());

        assertTrue(report.get("answer").toString().contains(found(report) + " of 6"), report.get("answer")::toString);
    }

    private Shell.Said run(String prices, String options) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), prices);
        return Shell.in(directory).run((LAB + options).split(" "));
    }

    private static JsonNode json(Shell.Said said) {
        assertTrue(said.exitCode() < 2, said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private static int found(JsonNode report) {
        return report.at("/metrics/arbitrage.opportunities/value").asInt();
    }
}
