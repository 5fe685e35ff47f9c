package dsim.reports.wording;

import dsim.document.Numbers;

/** Writes a p-value that was estimated from random samples. */
public final class PValue {

    private PValue() {}

    /**
     * Returns a phrase such as {@code p = 0.42}, or {@code p < 0.001} if none of 1,000 samples fits as badly as the
     * data.
     */
    public static String text(double p, int samples) {
        return (p == 0 ? "p < " : "p = ") + digits(p, samples);
    }

    /** Returns the same value for a table: {@code 0.42}, or {@code <0.001}. */
    public static String cell(double p, int samples) {
        return (p == 0 ? "<" : "") + digits(p, samples);
    }

    private static String digits(double p, int samples) {
        return p < 0.01 ? Numbers.significant(p == 0 ? 1.0 / samples : p, 1) : Numbers.fixed(p, 2);
    }
}
