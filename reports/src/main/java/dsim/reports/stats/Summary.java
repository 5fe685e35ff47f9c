package dsim.reports.stats;

import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.moment.Mean;
import org.apache.commons.math3.stat.descriptive.moment.Variance;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;

/// Summary statistics: mean, standard deviation, quantiles and their intervals. Immutable.
///
/// Standard deviations divide by n − 1. To find the p-quantile of n values, dsim sorts them and interpolates at
/// position 1 + (n − 1)p. This is definition 7 of Hyndman and Fan (1996).
public final class Summary {

    private final double[] sorted;
    private final double mean;
    private final double standardDeviation;

    private Summary(double[] sorted) {
        this.sorted = sorted;
        this.mean = new Mean().evaluate(sorted);
        this.standardDeviation =
                sorted.length > 1 ? StrictMath.sqrt(new Variance().evaluate(sorted, mean)) : Double.NaN;
    }

    /// Summarizes values in any order.
    ///
    /// @throws IllegalArgumentException if there are no values, or a value is not finite
    public static Summary of(double... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("a summary needs at least 1 value");
        }
        for (double value : values) {
            if (!Double.isFinite(value)) {
                throw new IllegalArgumentException("a summary needs finite values, not " + value);
            }
        }
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return new Summary(sorted);
    }

    /// The number of values.
    public int n() {
        return sorted.length;
    }

    DoubleStream values() {
        return Arrays.stream(sorted);
    }

    public double mean() {
        return mean;
    }

    /// The sample standard deviation (denominator n - 1); NaN for a single value.
    public double standardDeviation() {
        return standardDeviation;
    }

    /// The smallest value.
    public double min() {
        return sorted[0];
    }

    /// The largest value.
    public double max() {
        return sorted[sorted.length - 1];
    }

    /// The median: the quantile of 0.5.
    public double median() {
        return quantile(0.5);
    }

    /// The quantile of type 7 (R. J. Hyndman, Y. Fan, _Sample Quantiles in Statistical Packages_, The American
    /// Statistician 50(4), 1996): between the values of rank 1 + (n - 1)p, interpolated. The quantile as R and NumPy
    /// compute it by default.
    ///
    /// @param p the probability, 0 (smallest value) to 1 (largest value)
    /// @throws IllegalArgumentException if p is out of range
    public double quantile(double p) {
        return quantile(sorted, p);
    }

    private static double quantile(double[] sorted, double p) {
        if (!(p >= 0 && p <= 1)) {
            throw new IllegalArgumentException("a quantile must be 0 to 1, not " + p);
        }
        return p == 0
                ? sorted[0]
                : new Percentile().withEstimationType(EstimationType.R_7).evaluate(sorted, 100 * p);
    }

    /// The interval of Student's t for the mean: right for independent values of a normal law, and nearly right for the
    /// mean of many of any law.
    ///
    /// @param level such as 0.95
    /// @throws IllegalArgumentException if the level is out of range
    /// @throws IllegalStateException if there is one value only
    public Interval tInterval(double level) {
        if (sorted.length < 2) {
            throw new IllegalStateException("an interval needs at least 2 values");
        }
        double half = studentT(sorted.length - 1, level) * standardDeviation / StrictMath.sqrt(sorted.length);
        return new Interval(mean - half, mean + half);
    }

    /// How many standard errors an interval of that level reaches to each side.
    static double studentT(double degreesOfFreedom, double level) {
        return new TDistribution(degreesOfFreedom).inverseCumulativeProbability((1 + level) / 2);
    }

    /// The percentile interval of the bootstrap for the mean: quantiles of the means of samples drawn from these
    /// values, with replacement (B. Efron, R. J. Tibshirani, _An Introduction to the Bootstrap_, 1993, chapter 13).
    ///
    /// @param level such as 0.95
    /// @param samples number of samples, at least 1; 1000 or more are recommended
    /// @param seed of the random stream `summary-bootstrap`
    /// @throws IllegalArgumentException if a number is out of range
    public Interval bootstrapInterval(double level, int samples, Seed seed) {
        if (samples < 1) {
            throw new IllegalArgumentException("the number of bootstrap samples must be positive: " + samples);
        }
        StreamKey key = StreamKey.of(seed, "summary-bootstrap");
        double[] means = new double[samples];
        for (int i = 0; i < samples; i++) {
            Rng rng = new Rng(key.with(i));
            double deviations = 0;
            for (int j = 0; j < sorted.length; j++) {
                deviations += sorted[rng.below(sorted.length)] - mean;
            }
            means[i] = mean + deviations / sorted.length;
        }
        Arrays.sort(means);
        return new Interval(quantile(means, (1 - level) / 2), quantile(means, (1 + level) / 2));
    }
}
