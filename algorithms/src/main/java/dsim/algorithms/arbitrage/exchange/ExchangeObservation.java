package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import dsim.actor.Observation;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import java.time.Duration;

/// The events on the line between an exchange and a detector.
public sealed interface ExchangeObservation extends Observation {

    /// The detector has chosen its pairs from the exchange's list.
    ///
    /// @param unknown the currencies and pairs that the user has named, and that the exchange does not list
    record PairsChosen(int count, ImmutableList<String> unknown) implements ExchangeObservation {}

    /// The detector has given up its connection, and has forgotten all prices.
    ///
    /// @param silence the time since the last message
    record Interrupted(Outage cause, Duration silence, Duration retryIn) implements ExchangeObservation {}

    /// Messages wait at least this long before the detector handles them.
    record FellBehind(Duration lag) implements ExchangeObservation {}

    /// The prices of a simulated exchange have changed.
    record MarketMoved(Prices prices) implements ExchangeObservation {}
}
