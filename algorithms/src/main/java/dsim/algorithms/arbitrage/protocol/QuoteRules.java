package dsim.algorithms.arbitrage.protocol;

import dsim.algorithm.Param;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.network.Units;
import java.time.Duration;
import java.util.Optional;

/// The rules that decide which quotes take effect, and which cycles are profitable.
public record QuoteRules(
        @Param(value = "maximum age of a quote", byDefault = "1.5s", min = "1us")
        Duration maxAge,

        @Param(
                value =
                        "smallest profit to report, as the logarithm of its factor; 'rounding' ignores only what comes from sending prices in 32 or 64 bits",
                min = "0",
                absent = "rounding")
        Optional<Double> tolerance,

        @Param(value = "whether a quote a/b also prices the exchange of b for a", byDefault = "unless-quoted")
        Inverse inverse) {

    /// Covers the rounding of 64-bit prices, in cycles of any length.
    private static final double DOUBLE_ROUNDING = 1e-12;

    /// The largest relative error of rounding to 32 bits.
    static final double FLOAT_ROUNDING = 0x1p-24;

    /// The last 16 bits of a 32-bit price. They are zero in round numbers such as 1.25.
    private static final int LOW_BITS = 0xffff;

    /// Whether a quote `a/b` also prices the exchange of b for a.
    public enum Inverse {

        /// A quote of a/b implies its inverse, unless b/a is quoted itself: a quote of b/a is in force, or once had the
        /// same timestamp as one of a/b. Then each quote prices its own direction only. This reads feeds with one price
        /// for both directions and feeds with a price for each, also when one of the two quotes is lost. The
        /// reciprocals of separate bid and ask prices would show false profits.
        UNLESS_QUOTED,

        /// Always. Two quotes of a pair give two prices for each direction, and the better one takes effect.
        ALWAYS,

        /// A quote never implies its inverse.
        NEVER
    }

    public QuoteRules {
        if (maxAge.toNanos() % 1000 != 0) {
            throw new IllegalArgumentException(
                    "max-age must be a whole number of microseconds, not " + Units.duration(maxAge.toNanos()));
        }
    }

    /// Rules with a fixed tolerance.
    public QuoteRules(Duration maxAge, double tolerance, Inverse inverse) {
        this(maxAge, Optional.of(tolerance), inverse);
    }

    /// These rules for an exchange, whose prices never imply their inverse.
    public QuoteRules onExchange() {
        return new QuoteRules(maxAge, tolerance, Inverse.NEVER);
    }

    /// The part of the tolerance that every cycle has.
    double toleranceOfCycle() {
        return tolerance.orElse(DOUBLE_ROUNDING);
    }

    /// The tolerance that a price adds to each cycle through it, because it may have been rounded to 32 bits.
    double toleranceOfPrice(Quote quote) {
        double price = quote.price();
        float narrow = (float) price;
        return tolerance.isEmpty()
                        && !quote.offer().isExact()
                        && narrow == price
                        && (Float.floatToIntBits(narrow) & LOW_BITS) != 0
                ? FLOAT_ROUNDING
                : 0;
    }

    public boolean isProfitable(Cycle cycle) {
        return cycle.logFactor() > toleranceOf(cycle);
    }

    /// The logarithm of the factor that a cycle must exceed to be profitable.
    double toleranceOf(Cycle cycle) {
        double least = toleranceOfCycle();
        for (Step step : cycle.steps()) {
            least += toleranceOfPrice(step.quote());
        }
        return least;
    }

    public long maxAgeMicros() {
        return maxAge.toNanos() / 1000;
    }
}
