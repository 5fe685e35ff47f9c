package dsim.scenarios.catalogue;

import static dsim.scenarios.catalogue.PrintedRun.numbersIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers of the arbitrage lab, worked out by hand: 100 dollars buy 100 / 1.25 = 80 euros, then 60 pounds, then
/// 120 dollars.
class ArbitrageNumbersTest {
    private static final String LAB = "run arbitrage-bellman-ford --set=nodes.feed.params.script=prices.csv";
    private static final String PRICES = "0,EUR,USD,1.25\n0,EUR,GBP,0.75\n0,GBP,USD,2\n";

    @TempDir
    private Path directory;

    private PrintedRun run(int exitCode, String prices, String... settings) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), prices);
        return PrintedRun.of(directory, exitCode, LAB, settings);
    }

    /// A subscription has 6 bytes, and a quote 32.
    @Test
    void oneDatagramShowsTheCycle() throws IOException {
        PrintedRun run = run(0, PRICES);

        assertEquals(
                List.of("100 | USD | 0.8 | 80 | EUR", "80 | EUR | 0.75 | 60 | GBP", "60 | GBP | 2 | 120 | USD"),
                run.rows("/exchanges", "sold", "from", "rate", "bought", "to"));
        assertEquals("20", numbersIn(run.sentence("USD → EUR → GBP → USD")));
        assertEquals("1 3", numbersIn(run.sentence("quotes")));
        assertEquals(Map.of("Subscribe", 1, "Quotes", 1), run.messages());
        assertEquals(6 + 3 * 32, run.metric("messages.bytes"));
        assertEquals(0, run.metric("messages.dropped"));
    }

    /// Round 1 reaches USD from GBP with −ln 2, and then EUR with −ln 2 + ln 1.25. Round 2 lowers each distance by ln
    /// 1.2 = 0.18232, and a further round would do so again.
    @Test
    void bellmanFordShowsItsWeightsAndRounds() throws IOException {
        Files.writeString(directory.resolve("prices.csv"), PRICES);
        String numbers = numbersIn(
                Shell.in(directory).run((LAB + " --details").split(" ")).out());

        for (String expected : List.of(
                "0.75 0.28768 1.25 -0.22314 1.33333 -0.28768 2 -0.69315 0.8 0.22314 0.5 0.69315",
                "1 -0.47000 0.00000 -0.69315 2 -0.65233 -0.18232 -0.87547",
                "2 -0.65233 0.28768 0.1823 -0.18232 -0.1823")) {
            assertTrue(numbers.contains(expected), expected + " is missing in " + numbers);
        }
    }

    /// A quote counts for 1.5 s.
    @ParameterizedTest
    @CsvSource({"1.4, 1", "1.6, 0"})
    void aCycleNeedsAllItsQuotesAtOnce(String time, int cycles) throws IOException {
        assertEquals(cycles, run(0, PRICES.replace("0,GBP", time + ",GBP")).metric("arbitrage.opportunities"));
    }

    /// For a moment, the 60 pounds buy 150 dollars. The cycle expires and returns, and another cycle gains 0.25 × 4.5 −
    /// 1 = 12.5 %.
    @Test
    void theAnswerShowsTheBestPricesOfTheBestCycle() throws IOException {
        PrintedRun run = run(
                0,
                "0,CHF,DKK,4.5\n0,DKK,CHF,0.25\n" + PRICES + "1,GBP,USD,2.5\n" + PRICES.replace("0,", "5,"),
                "network.latency=5ms");

        assertEquals("50 1.010", numbersIn(run.sentence("USD → EUR → GBP → USD")));
        assertEquals("2 3 9", numbersIn(run.sentence("quotes")));
        assertEquals(3, run.metric("arbitrage.opportunities"));
        assertEquals(9, run.metric("arbitrage.quotes"));
    }

    /// Rounding 1 / 1,520 to 0.0007 feigns a gain of 6.4 %. The real gain is 0.9223 × 0.8643 × 1.2671 − 1 = 1.006 %.
    @ParameterizedTest
    @ValueSource(strings = {"bellman-ford", "incremental"})
    void aClearGainComesBeforeALargerRoundingError(String search) throws IOException {
        PrintedRun run = run(
                0,
                "USD,KRW,1520.1234\nKRW,USD,0.0007\nUSD,EUR,0.9223\nEUR,GBP,0.8643\nGBP,USD,1.2671\n",
                "nodes.detector.params.search=" + search);

        assertEquals(101.006, run.number("/exchanges/2/bought"), 1e-3);
        assertFalse(run.json().requiredAt("/search/mayBeRounding").asBoolean());
    }

    @Test
    void aRunWithoutAUsableQuoteIsVacuous() throws IOException {
        assertEquals(
                "0 3",
                numbersIn(run(5, PRICES, "nodes.detector.clock.offset=5s").sentence("drops")));
    }

    /// A timeout of a minute exceeds a day after 11 doublings, and then never fires again. 59 days need 2 renewals.
    @Test
    void thePausesBetweenDailyPricesCostFewSubscriptions() throws IOException {
        PrintedRun run = run(
                0,
                IntStream.range(0, 60)
                        .mapToObj(day -> PRICES.replace("0,", 86_400 * day + ","))
                        .collect(Collectors.joining()));

        assertEquals(Map.of("Subscribe", 1 + 11 + 2, "Quotes", 60), run.messages());
        assertEquals(180, run.metric("arbitrage.quotes"));
    }

    @Test
    void aLostFirstRequestIsRepeated() throws IOException {
        PrintedRun run = run(0, PRICES, "stop={at: 70s}", "faults=[{lose: 'detector->feed Subscribe#1'}]");

        assertEquals(Map.of("Subscribe", 2, "Quotes", 1), run.messages());
    }

    /// 0.84868 × 1.3097 / 1.1115 gains 0.0015 %, which rounding explains. With 1.3228, the gain is 1 %.
    @Test
    void dailyPricesShowTheDayOfTheBestGainAndCountTheRoundingErrors() throws IOException {
        PrintedRun simulated = run(0, """
                Date,EURUSD,EURGBP,GBPUSD
                2020-01-06,1.1115,0.84868,1.3097
                2020-01-07,1.1115,0.84868,1.3097
                2020-01-08,1.1115,0.84868,1.3228
                2020-01-09,1.1115,0.84868,1.3097
                """);

        assertTrue(simulated.sentence("USD → EUR").contains("2 days"));
        assertEquals("3 0.001 0.1", numbersIn(simulated.sentence("rounded prices")));
        assertTrue(PrintedRun.of(directory, 0, "live arbitrage --offline prices.csv")
                .sentence("USD → EUR")
                .contains("2020-01-08"));
    }
}
