package dsim.reports.stats;

import org.apache.commons.math3.special.Beta;

/// The proportion of independent trials with an outcome, with its Clopper-Pearson interval.
///
/// Source: C. Clopper, E. Pearson, _The Use of Confidence or Fiducial Limits Illustrated in the Case of the Binomial_,
/// Biometrika 26(4), 1934: the interval covers the true probability in at least 95 % of cases, however small it is.
///
/// @param hits the number of trials with the outcome
/// @param trials the number of trials, at least 1
public record Proportion(long hits, long trials) {

    private static final double TAIL = 0.025;
    private static final int BISECTIONS = 60;

    /// The share of trials with the outcome.
    public double share() {
        return (double) hits / trials;
    }

    /// The lower end of the 95 % interval.
    public double low() {
        return hits == 0 ? 0 : quantile((double) hits, trials - hits + 1.0, TAIL);
    }

    /// The upper end of the 95 % interval.
    public double high() {
        return hits == trials ? 1 : quantile(hits + 1.0, (double) trials - hits, 1 - TAIL);
    }

    /// The one-sided upper 95 % confidence bound.
    public double upperBound() {
        return hits == trials ? 1 : quantile(hits + 1.0, (double) trials - hits, 1 - 2 * TAIL);
    }

    /// A quantile of the beta distribution.
    static double quantile(double a, double b, double probability) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (Beta.regularizedBeta(middle, a, b) < probability) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
