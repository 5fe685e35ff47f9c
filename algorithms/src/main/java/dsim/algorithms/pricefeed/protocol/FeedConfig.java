package dsim.algorithms.pricefeed.protocol;

import static dsim.algorithm.Param.Unit.RATIO;

import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.advice.Scripted;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.algorithms.pricefeed.market.Quote;
import java.time.Duration;
import java.util.Optional;

/// How a price feed behaves.
public record FeedConfig(
        @Param(value = "record layout of the published quotes", byDefault = "new")
        Layout layout,

        @Param(value = "interval between publications", byDefault = "1s", min = "1ms")
        Duration every,

        @Param(value = "how long a subscription lasts without renewal", byDefault = "10min", min = "1ms")
        Duration lifetime,

        @Param(
                value = "probability that a publication contains an arbitrage opportunity",
                byDefault = "30%",
                unit = RATIO)
        double arbitrage,

        @Param(value = "number of exchanges in a profitable cycle that the feed plants", byDefault = "either")
        Cycle cycle,

        @Param(
                value = "probability that a publication has timestamps some ten seconds old",
                byDefault = "10%",
                unit = RATIO)
        double outOfOrder,

        @Param(value = "probability that a reference quote is left out", byDefault = "5%", unit = RATIO)
        double gap,

        @Param(
                value = "table with the columns time,base,quote,price, which is published instead of random prices",
                absent = "never",
                file = true)
        Optional<QuoteScript> script,

        @Param(value = "whether a request can name another host as subscriber", byDefault = "false")
        boolean anyHost,

        @Param(value = "plays the script anew for each subscriber, instead of only once", byDefault = "false")
        boolean repeat,

        @Param(
                value = "with 'repeat', a subscriber that asks again after this pause counts as a new subscriber",
                byDefault = "5s",
                absent = "never")
        Optional<Duration> repeatAfter,

        @Corrects(revision = 4) boolean sortsUnixTimes)
        implements Scripted {

    /// The number of steps of a planted cycle.
    public enum Cycle {
        /// Three: one cross rate between two reference currencies.
        THREE("3", 0),
        /// Four: two cross rates through a currency that is not quoted against the dollar.
        FOUR("4", 1),
        /// Three or four with equal probability.
        EITHER("either", 0.5);

        private final String word;
        private final double shareOfFour;

        Cycle(String word, double shareOfFour) {
            this.word = word;
            this.shareOfFour = shareOfFour;
        }

        /// The probability of four steps.
        double shareOfFour() {
            return shareOfFour;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    public FeedConfig {
        script.ifPresent(each -> each.rows().forEach(row -> checkFits(layout, row.quote())));
        if (sortsUnixTimes) {
            script = script.map(QuoteScript::sortedByUnixTimes);
        }
    }

    @Override
    public Duration scriptLength() {
        return script.map(QuoteScript::length).orElse(Duration.ZERO);
    }

    private static void checkFits(Layout layout, Quote quote) {
        if (!quote.base().fitsDatagram() || !quote.in().fitsDatagram()) {
            throw new IllegalArgumentException(
                    "the feed's format has three letters for each currency, so it cannot publish " + quote.market()
                            + ". Rename the currency, or search the table with 'live arbitrage --offline'");
        }
        if (!Quote.isPrice(layout.rounded(quote.price()))) {
            throw new IllegalArgumentException("the new layout supports prices from 1.4e-45 to 3.4e38, not "
                    + quote.market() + " " + quote.price());
        }
    }
}
