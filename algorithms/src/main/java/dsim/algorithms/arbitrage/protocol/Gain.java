package dsim.algorithms.arbitrage.protocol;

import dsim.algorithms.pricefeed.market.Quote;
import java.util.List;
import java.util.function.Supplier;

/// A cycle with its profit and its rounding error. Both are slow to compute, and a feed often repeats a price, so they
/// are kept until a price changes.
///
/// @param profit the [Cycle#profit]
/// @param logFactor the [Cycle#logFactor]
/// @param error how much [Rounding] may have added to `logFactor`, judged by the cycle's own prices
public record Gain(Cycle cycle, double profit, double logFactor, double error) {

    public static Gain of(Cycle cycle) {
        double profit = cycle.profit();
        return new Gain(
                cycle, profit, StrictMath.log1p(profit), cycle.isExact() ? 0 : Rounding.error(cycle, List.of()));
    }

    /// The gain of the same route with other quotes.
    public Gain requoted(Cycle now) {
        return now.hasPricesOf(cycle) ? new Gain(now, profit, logFactor, error) : of(now);
    }

    /// Whether the cycle might gain nothing at the prices before their rounding.
    boolean mayBeRounding() {
        return !cycle.isExact() && logFactor <= error;
    }

    /// Like [#mayBeRounding()]. But a cycle's prices may all look round by chance, so the table then shows their
    /// precision.
    public boolean mayBeRounding(Supplier<List<Quote>> table) {
        return !cycle.isExact() && logFactor <= (error == 0 ? Rounding.error(cycle, table.get()) : error);
    }
}
