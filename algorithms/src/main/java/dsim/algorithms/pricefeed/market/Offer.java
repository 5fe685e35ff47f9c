package dsim.algorithms.pricefeed.market;

import dsim.codec.Unhashed;

/// The bid or ask from which a quote was made, as it was published.
///
/// @param size the amount of the pair's base currency that is on offer; 0 if it is unknown
/// @param isExact whether an exchange trades at this very price; a table may have rounded its prices
public record Offer(Side side, double price, double size, boolean isExact) implements Unhashed {

    /// For a quote that was published as a single price.
    public static final Offer NONE = new Offer(Side.NEITHER, 0, 0, false);

    /// You sell the base currency at the bid, and buy it at the ask.
    public enum Side {
        NEITHER,
        BID,
        ASK
    }

    /// The quote for the exchange that this offer allows. An ask prices the way from the pair's second currency to its
    /// base.
    public Quote quote(long micros, Pair pair) {
        return side == Side.ASK
                ? new Quote(micros, pair.in(), pair.base(), 1 / price, this)
                : new Quote(micros, pair.base(), pair.in(), price, this);
    }
}
