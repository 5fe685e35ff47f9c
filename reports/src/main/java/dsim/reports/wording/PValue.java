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
        if (p == 0) {
            return "p < " + Numbers.significant(1.0 / samples, 1);
        }
        return "p = " + (p < 0.01 ? Numbers.significant(p, 1) : Numbers.fixed(p, 2));
    }
}
