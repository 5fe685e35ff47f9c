package dsim.algorithms.arbitrage.protocol;

import dsim.actor.Address;
import dsim.actor.Observation;
import java.time.Duration;

/// The events that a detector reports for checks, metrics and the narration.
public sealed interface ArbitrageObservation extends Observation {

    /// A subscription request was sent.
    record SubscriptionSent(Address feed, Reason why) implements ArbitrageObservation {}

    enum Reason {
        FIRST,
        RENEWAL,
        SILENCE
    }

    /// A datagram was received.
    ///
    /// @param inForce number of quotes that took effect
    /// @param stale number of quotes above the maximum age
    /// @param outOfOrder number of quotes older than an earlier one of the same currency pair
    /// @param malformed number of records that are not quotes
    /// @param tooMany number of quotes above the maximum number of currencies
    record QuotesReceived(int inForce, int stale, int outOfOrder, int malformed, int tooMany)
            implements ArbitrageObservation {
        /// Each update is recorded with this string, and the generated method is slower.
        @Override
        public String toString() {
            return "QuotesReceived[inForce=" + inForce + ", stale=" + stale + ", outOfOrder=" + outOfOrder
                    + ", malformed=" + malformed + ", tooMany=" + tooMany + "]";
        }
    }

    /// A cycle has become profitable.
    record CycleFound(Cycle cycle) implements ArbitrageObservation {}

    /// A profitable cycle continues at other prices.
    record CycleRepriced(Cycle cycle) implements ArbitrageObservation {}

    /// A cycle is no longer profitable.
    ///
    /// @param cycle with its last prices
    /// @param lasted the time since it was found
    /// @param isStale whether a quote expired; otherwise a price changed
    record CycleEnded(Cycle cycle, Duration lasted, boolean isStale) implements ArbitrageObservation {}

    /// More cycles are profitable than can be tracked. Until a tracked cycle ends, only larger gains are reported.
    ///
    /// @param followed the number of tracked cycles
    record LimitReached(int followed) implements ArbitrageObservation {}

    /// No quotes have been received for a while.
    ///
    /// @param since the time since the last quotes, or since the start
    record FeedSilent(Duration since) implements ArbitrageObservation {}

    /// Quotes are received again.
    ///
    /// @param after the duration of the silence
    record FeedResumed(Duration after) implements ArbitrageObservation {}

    /// The timestamps of a datagram lie this far in the future, by the detector's clock.
    record FeedAhead(long millis) implements ArbitrageObservation {}

    /// So many cycles gain less than the tolerance that the search may from now on miss a long cycle just above it.
    record LongCyclesGivenUp() implements ArbitrageObservation {}

    /// The best cycle of three exchanges so far in the current second, whether it pays or not.
    record BestTriangle(Cycle cycle) implements ArbitrageObservation {}
}
