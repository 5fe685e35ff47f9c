package dsim.algorithms.pricefeed.market;

import dsim.document.Numbers;

/// The price of one unit of a currency in another one, at a time.
///
/// @param micros timestamp in microseconds since 1970-01-01 UTC, from 0 to [#LATEST]
/// @param base the currency that is priced
/// @param in the currency of the price
/// @param price positive and finite
/// @param offer the bid or ask that the quote stands for
public record Quote(long micros, Currency base, Currency in, double price, Offer offer) {

    /// The last possible timestamp, in 2262: nanoseconds since 1970 have to fit in 64 bits.
    public static final long LATEST = Long.MAX_VALUE / 1000;

    public Quote {
        if (!isTime(micros)) {
            throw new IllegalArgumentException(
                    "the timestamp of a quote must be between 1970 and 2262, not " + micros + " us");
        } else if (base.equals(in)) {
            throw new IllegalArgumentException("a quote needs two different currencies, not " + base + " and " + in);
        } else if (!isPrice(price)) {
            throw new IllegalArgumentException("a price must be positive and finite, not " + price);
        }
    }

    /// A quote that was published as a single price.
    public Quote(long micros, Currency base, Currency in, double price) {
        this(micros, base, in, price, Offer.NONE);
    }

    /// Whether a number of microseconds can be a timestamp.
    public static boolean isTime(long micros) {
        return micros >= 0 && micros <= LATEST;
    }

    public static boolean isPrice(double number) {
        return number > 0 && number < Double.POSITIVE_INFINITY;
    }

    /// Whether the other quote prices the way back at the same time, and going there and back loses more than 32 bits
    /// can explain.
    public boolean formsSpreadWith(Quote other) {
        return micros == other.micros
                && base.equals(other.in)
                && in.equals(other.base)
                && price * other.price < 1 - 0x1p-23;
    }

    /// The currency pair, such as `EUR/USD`.
    public String market() {
        return base + "/" + in;
    }

    /// The pair and its price with six digits, which hides the error of a 32-bit price.
    public String rounded() {
        return market() + " " + Numbers.significant(price, 6);
    }

    @Override
    public String toString() {
        return market() + " " + price + " at " + micros + " us";
    }
}
