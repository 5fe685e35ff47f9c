package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.trace.Captioned;

/// Messages between a price feed and its subscribers.
public sealed interface FeedMessage permits FeedMessage.Subscribe, FeedMessage.Quotes, ExchangeMessage {

    /// Subscribes, or renews the subscription.
    ///
    /// @param at the address that receives the quotes: IPv4, or {@value #SENDER} for the host that sends the request
    record Subscribe(Address at) implements FeedMessage {

        /// The host that sends the request. Simulated nodes have no IPv4 address and use this.
        public static final String SENDER = "0.0.0.0";
    }

    /// Publishes quotes.
    ///
    /// @param quotes in the order of their records
    /// @param malformed number of records of the datagram that are not quotes
    record Quotes(ImmutableList<Quote> quotes, int malformed) implements FeedMessage, Captioned {

        /// The maximum number of records of a datagram.
        public static final int MOST = 50;

        /// The quotes of a well-formed datagram.
        public static Quotes of(ImmutableList<Quote> quotes) {
            return new Quotes(quotes, 0);
        }

        @Override
        public String caption() {
            return "Quotes[quotes="
                    + Lists.transform(quotes, quote -> quote.rounded() + " at " + quote.micros() + " us")
                    + (malformed == 0 ? "" : ", malformed=" + malformed) + "]";
        }
    }
}
