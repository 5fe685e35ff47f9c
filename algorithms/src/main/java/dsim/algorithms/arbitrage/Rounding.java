package dsim.algorithms.arbitrage;

import java.util.List;

/**
 * Estimates how much of a cycle's gain can come from prices that were rounded to a few digits.
 *
 * <p>A quote does not say how it was rounded, and has lost its trailing zeros. Tables give all their prices either the same number of
 * decimals or the same number of significant digits. So the longest prices of a cycle show the precision of the other prices.
 */
final class Rounding {

    /** The length of a price in decimal notation, as far as 32 bits can tell. */
    private record Digits(int significant, int decimals) {

        static Digits of(double price) {
            int beforePoint = (int) Math.floor(StrictMath.log10(price * (1 + QuoteRules.FLOAT_ROUNDING))) + 1;
            int significant = 1;
            double whole = price / StrictMath.pow(10, beforePoint - 1);
            while (Math.abs(whole - Math.rint(whole)) > whole * QuoteRules.FLOAT_ROUNDING) {
                whole *= 10;
                significant++;
            }
            return new Digits(significant, significant - beforePoint);
        }
    }

    private Rounding() {}

    /** Whether the cycle might gain nothing at the prices before their rounding. */
    static boolean explains(Cycle cycle) {
        List<Digits> prices = cycle.steps().stream()
                .map(step -> Digits.of(step.quote().price()))
                .toList();
        int significant = prices.stream().mapToInt(Digits::significant).max().orElseThrow();
        int decimals = prices.stream().mapToInt(Digits::decimals).max().orElseThrow();
        if (significant < 4
                && 2 * prices.stream().filter(price -> price.decimals() < 3).count() > prices.size()) {
            return false; // round numbers such as 1.1 and 1.25 come from an exercise, and are exact
        }
        double error = 0;
        for (int i = 0; i < prices.size(); i++) {
            Digits price = prices.get(i);
            int kept = Math.min(decimals, price.decimals() + significant - price.significant());
            double share = 0.5
                    * StrictMath.pow(10, -kept)
                    / cycle.steps().get(i).quote().price();
            error += 2 * QuoteRules.FLOAT_ROUNDING - StrictMath.log1p(-share);
        }
        return cycle.logFactor() <= error;
    }
}
