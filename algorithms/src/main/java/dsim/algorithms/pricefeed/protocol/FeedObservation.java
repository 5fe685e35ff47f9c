package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Numbers;
import dsim.trace.Captioned;
import java.time.Duration;

/// The events that a price feed reports for checks, metrics and the narration.
public sealed interface FeedObservation extends Observation {

    /// A subscription was accepted.
    ///
    /// @param isNew false: it was renewed
    record Subscribed(Address subscriber, boolean isNew) implements FeedObservation {}

    /// A subscription was refused.
    ///
    /// @param reason a clause without a full stop
    record SubscriptionRefused(Address subscriber, String reason) implements FeedObservation {}

    /// A subscription expired because it was not renewed.
    record SubscriptionExpired(Address subscriber, Duration lifetime) implements FeedObservation {}

    /// Quotes were published.
    ///
    /// @param quotes their number
    /// @param subscribers the number of receivers
    /// @param isLate whether their timestamps are some seconds old
    record Published(int quotes, int subscribers, boolean isLate) implements FeedObservation {}

    /// An arbitrage opportunity was published: the ground truth for detectors.
    ///
    /// @param cycle the currencies in trading order; the last is exchanged for the first
    /// @param quotes the deviating quotes, as published
    /// @param factor the amount obtained for one unit at the prices of this publication; above 1
    record Planted(ImmutableList<Currency> cycle, ImmutableList<Quote> quotes, double factor)
            implements FeedObservation, Captioned {
        @Override
        public String caption() {
            return "Planted[cycle=" + cycle + ", quotes=" + Lists.transform(quotes, Quote::rounded) + ", factor="
                    + Numbers.significant(factor, 6) + "]";
        }
    }

    /// All quotes of the script have been published.
    record ScriptFinished(int quotes) implements FeedObservation {}
}
