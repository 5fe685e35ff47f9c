package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Estimates how much of a cycle's gain can come from prices that were rounded to a few digits.
///
/// A quote does not say how it was rounded, and has lost its trailing zeros. Tables give all their prices either the
/// same number of decimals or the same number of significant digits. So the longest prices of a cycle show the
/// precision of the other prices.
public final class Rounding {

    private static final int EXPONENT_MAX = 20;

    /// The powers of ten that usual prices need, from the smallest.
    private static final double[] POWERS = IntStream.rangeClosed(-EXPONENT_MAX, EXPONENT_MAX)
            .mapToDouble(exponent -> StrictMath.pow(10, exponent))
            .toArray();

    /// The length of a price in decimal notation, as far as 32 bits can tell.
    record Digits(int significant, int decimals) {

        static Digits of(double price) {
            int beforePoint = (int) Math.floor(StrictMath.log10(price * (1 + QuoteRules.FLOAT_ROUNDING))) + 1;
            int significant = 1;
            double whole = price / powerOfTen(beforePoint - 1);
            while (Math.abs(whole - Math.rint(whole)) > whole * QuoteRules.FLOAT_ROUNDING) {
                whole *= 10;
                significant++;
            }
            return new Digits(significant, significant - beforePoint);
        }
    }

    /// The length of the longest prices of a cycle or a table.
    ///
    /// @param isExact whether the prices are round numbers such as 1.1 and 1.25, which come from an exercise
    record Precision(int significant, int decimals, boolean isExact) {

        static Precision of(Multiset<Digits> prices) {
            int significant = Integer.MIN_VALUE;
            int decimals = Integer.MIN_VALUE;
            int shortPrices = 0;
            for (Multiset.Entry<Digits> entry : prices.entrySet()) {
                Digits length = Objects.requireNonNull(entry.getElement());
                significant = Math.max(significant, length.significant());
                decimals = Math.max(decimals, length.decimals());
                shortPrices += length.decimals() < 3 ? entry.getCount() : 0;
            }
            return new Precision(significant, decimals, significant < 4 && 2 * shortPrices > prices.size());
        }

        /// How much the rounding of a price may have added to the logarithm of a rate.
        double error(double price, Digits length) {
            if (isExact) {
                return 0;
            }
            int kept = Math.min(decimals, length.decimals() + significant - length.significant());
            double share = 0.5 * powerOfTen(-kept) / price;
            return 2 * QuoteRules.FLOAT_ROUNDING - StrictMath.log1p(-share);
        }
    }

    private Rounding() {}

    private static double powerOfTen(int exponent) {
        return Math.abs(exponent) <= EXPONENT_MAX ? POWERS[exponent + EXPONENT_MAX] : StrictMath.pow(10, exponent);
    }

    /// How much the rounding of its prices may have added to the logarithm of a cycle's factor.
    ///
    /// @param table further quotes that show the precision of the prices
    static double error(Cycle cycle, List<Quote> table) {
        List<Quote> quotes = new ArrayList<>(quotes(cycle.steps()));
        quotes.addAll(table);
        return Arrays.stream(errors(quotes), 0, cycle.steps().size()).sum();
    }

    /// A cycle's gain in percent, with at most so many significant digits. A feed's prices have 32 bits, which may
    /// support fewer digits.
    public static String percent(Cycle cycle, int digitsMax) {
        double percent = 100 * cycle.profit();
        boolean isNarrow = quotes(cycle.steps()).stream().allMatch(quote -> (float) quote.price() == quote.price());
        if (cycle.isExact() || !isNarrow || percent == 0) {
            return Numbers.significant(percent, digitsMax);
        }
        double error = (100 + percent) * cycle.steps().size() * QuoteRules.FLOAT_ROUNDING;
        int firstPlace = (int) Math.floor(StrictMath.log10(Math.abs(percent)));
        int lastPlace = (int) Math.ceil(StrictMath.log10(2 * error));
        return Numbers.significant(percent, Math.max(1, Math.min(digitsMax, firstPlace - lastPlace + 1)));
    }

    static List<Quote> quotes(List<Step> steps) {
        return Lists.transform(steps, Step::quote);
    }

    /// For each quote, how much the rounding of its price may have added to the logarithm of a rate.
    static double[] errors(List<Quote> quotes) {
        List<Digits> lengths = new ArrayList<>(quotes.size());
        quotes.forEach(quote -> lengths.add(Digits.of(quote.price())));
        Precision precision = Precision.of(LinkedHashMultiset.create(lengths));
        double[] errors = new double[quotes.size()];
        Arrays.setAll(errors, i -> precision.error(quotes.get(i).price(), lengths.get(i)));
        return errors;
    }
}
