package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The metric `arbitrage.opportunities` counts only cycles that have paid at the feed's prices.
class FalseOpportunitiesTest {

    private static double opportunities(String feedClock, String rows) {
        Scenario scenario = Scenario.parse("""
            stop: {at: 10s}
            nodes:
              feed: {run: pricefeed, clock: {offset: %s}, params: {script: "%s"}}
              d: {run: arbitrage, params: {feed: feed}}
            measure: [arbitrage.opportunities]
            """.formatted(feedClock, rows.replace(";", "\\n")));
        return Objects.requireNonNull(ScenarioRun.of(scenario).metrics().get("arbitrage.opportunities"))
                .value()
                .orElseThrow();
    }

    /// The euro rises. That pays only as long as the old quote of EUR/GBP is in effect, which is for 1.5 s.
    @ParameterizedTest
    @CsvSource({"0s, 1, 1", "0s, 2, 0", "1h, 1, 1", "1h, 2, 0"})
    void aQuoteExpiresAlsoIfTheFeedsClockIsAhead(String feedClock, int second, int expected) {
        String rows =
                "0s,EUR,USD,1.10;0s,GBP,USD,1.25;0s,EUR,GBP,0.88;%ds,EUR,USD,1.14;%<ds,GBP,USD,1.25".formatted(second);

        assertEquals(expected, opportunities(feedClock, rows));
    }

    /// Each table has 66 quotients of twelve values, and needs two datagrams. Its last price may deviate.
    @ParameterizedTest
    @CsvSource({"1, 0", "1.05, 1"})
    void aHalfReceivedTableAddsNoOpportunity(double deviation, int expected) {
        StringBuilder rows = new StringBuilder();
        for (int second = 0; second < 3; second++) {
            for (int base = 0; base < 12; base++) {
                for (int in = base + 1; in < 12; in++) {
                    double price = (50.0 + base * base * (second + 1)) / (50.0 + in * in * (second + 1));
                    double factor = second == 2 && base == 10 ? deviation : 1;
                    rows.append("%ds,XX%c,XX%c,%s;".formatted(second, 'A' + base, 'A' + in, price * factor));
                }
            }
        }

        assertEquals(expected, opportunities("0s", rows.toString()));
    }
}
