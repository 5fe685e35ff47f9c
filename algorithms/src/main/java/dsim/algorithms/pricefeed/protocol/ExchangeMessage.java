package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.trace.Bookkeeping;
import java.util.List;
import java.util.Optional;

/// Messages between an exchange and a detector. The codec of each exchange translates them from and to its own
/// protocol.
public sealed interface ExchangeMessage extends FeedMessage {

    /// Asks which pairs the exchange trades, now and whenever that changes.
    record ListPairs() implements ExchangeMessage {}

    /// Lists all pairs at first, and later the pairs that have changed.
    ///
    /// @param unreadable the number of further pairs, whose names are not made of currency codes
    record PairList(ImmutableList<Pair> trading, ImmutableList<Pair> halted, int unreadable)
            implements ExchangeMessage, Bookkeeping {
        @Override
        public List<String> bookkeepingFields() {
            return List.of("unreadable");
        }
    }

    /// Subscribes to the prices of pairs.
    record Follow(ImmutableList<Pair> pairs) implements ExchangeMessage {}

    /// Publishes prices.
    ///
    /// @param row how many rows of its script a simulated exchange has played; 0 for a real exchange
    record Prices(ImmutableList<Ticker> tickers, int row) implements ExchangeMessage {
        /// Each update is recorded with this string, and the generated method is slower.
        @Override
        public String toString() {
            return "Prices" + tickers;
        }
    }

    record Ping() implements ExchangeMessage {}

    record Pong() implements ExchangeMessage {}

    /// Any message that only shows that the connection works.
    record Heartbeat() implements ExchangeMessage {}

    /// The exchange does not trade now, and calls its state by this name.
    record Suspended(String state) implements ExchangeMessage {}

    /// The exchange refuses a whole request, or the subscription of one pair.
    record Rejected(Optional<Pair> pair, String error) implements ExchangeMessage {}
}
