package dsim.algorithms.pricefeed.market;

import dsim.document.Numbers;

/// The best bid and ask of a pair on an exchange. They stand until the next ticker of the pair. A price of 0 means that
/// there is no offer on that side. The sizes are amounts of the base currency, and 0 if they are unknown.
public record Ticker(Pair pair, double bid, double ask, double bidSize, double askSize) {

    public Ticker {
        check(bid);
        check(ask);
        check(bidSize);
        check(askSize);
    }

    private static void check(double number) {
        if (number != 0 && !(number >= 1e-30 && number <= 1e30)) {
            throw new IllegalArgumentException(
                    "a price or size must be 0, or from 1e-30 to 1e30, not " + Numbers.exact(number));
        }
    }

    /// The ticker that withdraws both prices of a pair.
    public static Ticker withdrawn(Pair pair) {
        return new Ticker(pair, 0, 0, 0, 0);
    }

    public boolean hasPrice() {
        return bid > 0 || ask > 0;
    }

    @Override
    public String toString() {
        return pair + " bid " + Numbers.exact(bid) + " ask " + Numbers.exact(ask);
    }
}
