package dsim.reports.wording;

import dsim.document.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/// Writes a p-value that was estimated from random samples.
public final class PValue {

    /// The p-value below which the tests for a power law reject.
    public static final double LIMIT = 0.1;

    /// From here on, two decimals would give 0.10.
    private static final double ROUNDS_TO_LIMIT = 0.095;

    private PValue() {}

    /// Returns a phrase such as `p = 0.42`, or `p < 0.001` if no sample fits as badly as the data.
    public static String text(double p, int samples) {
        return p == 0 ? "p < " + bound(samples) : "p = " + digits(p);
    }

    /// Returns the same value for a table: `0.42`, or `<0.001`.
    public static String cell(double p, int samples) {
        return p == 0 ? "<" + bound(samples) : digits(p);
    }

    /// Returns the share of one sample, rounded up to one digit so that it remains an upper bound.
    public static String bound(int samples) {
        MathContext oneDigit = new MathContext(1, RoundingMode.UP);
        return BigDecimal.ONE.divide(new BigDecimal(samples), oneDigit).toPlainString();
    }

    /// Returns a phrase such as `p = 0.042` or `p < 0.001` for a p-value that was computed by a formula.
    public static String computed(double p) {
        return p < 0.001 ? "p < 0.001" : "p = " + Numbers.fixed(belowLimit(p, 3), 3);
    }

    /// Returns the number to print with so many decimals. A p-value that rejects must not be rounded up to the limit of
    /// the test, because a reader would take it for a pass.
    public static double belowLimit(double p, int decimals) {
        return p < LIMIT ? Math.min(p, LIMIT - StrictMath.pow(10, -decimals)) : p;
    }

    private static String digits(double p) {
        if (p < 0.01) {
            return Numbers.significant(p, 1);
        }
        return Numbers.fixed(belowLimit(p, 3), p < LIMIT && p >= ROUNDS_TO_LIMIT ? 3 : 2);
    }
}
