package dsim.reports.wording;

import dsim.document.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/// Writes a p-value that was estimated from random samples.
public final class PValue {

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

    private static String digits(double p) {
        return p < 0.01 ? Numbers.significant(p, 1) : Numbers.fixed(p, 2);
    }
}
