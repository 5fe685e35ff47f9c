package dsim.algorithms.arbitrage.protocol;

import dsim.actor.Address;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.arbitrage.exchange.Exchange;
import dsim.algorithms.arbitrage.exchange.ExchangeConfig;
import dsim.algorithms.pricefeed.protocol.Layout;
import dsim.codec.WebSocket;
import java.time.Duration;
import java.util.Optional;

/// How an arbitrage detector behaves.
public record ArbitrageConfig(
        @Param(
                value = "price feed to subscribe to; live also kraken, binance or the URL of an exchange",
                position = 1,
                label = "HOST:PORT|EXCHANGE")
        Optional<Address> feed,

        ExchangeConfig market,

        @Param(
                value = "fee for each exchange of currencies; 'usual' is an exchange's taker fee, and otherwise 0%",
                absent = "usual",
                max = "50%",
                unit = Param.Unit.RATIO)
        Optional<Double> fee,

        @Param(value = "layout of a quote's bytes; 'either' detects the layout of each datagram", absent = "either")
        Optional<Layout> layout,

        @Param(value = "interval between subscription requests", byDefault = "9min", min = "10ms")
        Duration renew,

        @Param(value = "time without quotes after which it subscribes again", byDefault = "3s", min = "10ms")
        Duration silenceAfter,

        QuoteRules rules,

        @Param(value = "clock that determines the age of quotes", byDefault = "own")
        Clock clock,

        @Param(value = "search for cycles: a fast one, or Bellman–Ford on −log(rate)", byDefault = "incremental")
        Search search,

        @Param(value = "notes in the trace if the feed's clock is further ahead than this", absent = "never") @SetByDsim
        Optional<Duration> warnAhead,

        @Param(value = "doubles silence-after after each silence, up to 'renew'", byDefault = "false")
        boolean backOff,

        @Param(value = "searches on if rounded prices can explain all gains found", byDefault = "true")
        @SetByDsim
        @Corrects(revision = 4)
        boolean beyondRounding,

        @Corrects(revision = 7) boolean agesFromArrival) {

    public ArbitrageConfig {
        market.check();
        if (market.exchange().isPresent() && feed.isPresent() == market.url().isPresent()) {
            throw new IllegalArgumentException(
                    "'exchange' needs either a URL, or a node as its 'feed'. For a file, set only 'fee'");
        }
    }

    public boolean isOnExchange() {
        return market.exchange().isPresent();
    }

    /// The address of the feed or the exchange; empty if the quotes come from a file.
    Optional<Address> source() {
        return market.url().map(WebSocket::server).or(() -> feed);
    }

    public Fee chargedFee() {
        return new Fee(fee.or(() -> market.exchange().map(Exchange::takerFee)).orElse(0.0));
    }

    /// Whether a fee applies, even a fee of 0. The detector then also reports the best triangle.
    public boolean hasFee() {
        return fee.isPresent() || isOnExchange();
    }

    public int currenciesMax() {
        return feed.isPresent() && !isOnExchange() ? Rates.MOST_OF_FEED : Rates.MOST;
    }

    /// The algorithm that searches for profitable cycles.
    public enum Search {
        /// Examines only the rates that have changed, and finds the shortest cycle.
        INCREMENTAL,
        /// Runs [BellmanFord] on all rates, and finds any cycle.
        BELLMAN_FORD
    }

    /// The clock that determines the age of quotes.
    public enum Clock {
        /// The node's own clock, which may be wrong.
        OWN,
        /// The newest timestamp of the feed, advanced by the node's monotonic clock.
        FEED
    }
}
