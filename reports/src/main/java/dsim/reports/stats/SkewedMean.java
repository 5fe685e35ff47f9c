package dsim.reports.stats;

import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;

/// Widens Student's t interval on the side of a long tail, where that interval is too short.
///
/// The wider interval includes the bootstrap-t interval (Efron and Tibshirani, _An Introduction to the Bootstrap_).
/// That method draws 999 new samples from the values, and takes the quantiles of the t statistic from these samples.
///
/// With more than 100 values, Willink's formula saves that time. It is computed like the function `ci_willink` of
/// SimOutUtils (github.com/nunofachada/simoututils), which cites R. Willink, _A confidence interval and test for the
/// mean of an asymmetric distribution_ (2005).
final class SkewedMean {

    /// Values with less skewness count as symmetric.
    private static final double SKEWED = 0.5;

    /// Resampling takes time in proportion to the number of values, so larger samples get a closed form.
    private static final int RESAMPLED_MAX = 100;

    private static final int RESAMPLES = 999;
    private static final StreamKey RESAMPLING = StreamKey.of(Seed.of(1), "bootstrap-t");

    private SkewedMean() {}

    /// Returns an interval that contains Student's. An end may be infinite if most values are equal.
    ///
    /// @param runs at least three values, not all equal
    static Interval interval(Summary runs, double level) {
        int n = runs.n();
        double[] scores = runs.values()
                .map(value -> (value - runs.mean()) / runs.standardDeviation())
                .toArray();
        double skewness = Arrays.stream(scores).map(z -> z * z * z).sum() * n / (n - 1) / (n - 2);
        Interval student = runs.tInterval(level);
        if (!(StrictMath.abs(skewness) > SKEWED)) {
            return student;
        }
        Interval t = n <= RESAMPLED_MAX ? bootstrapT(scores, level) : willink(skewness, n, level);
        double error = runs.standardDeviation() / StrictMath.sqrt(n);
        return student.including(runs.mean() - t.high() * error).including(runs.mean() - t.low() * error);
    }

    /// The quantiles of the t statistic among resamples of the standard scores (B. Efron, R. J. Tibshirani, _An
    /// Introduction to the Bootstrap_, 1993).
    private static Interval bootstrapT(double[] scores, double level) {
        int n = scores.length;
        Rng rng = new Rng(RESAMPLING);
        double[] t = new double[RESAMPLES];
        for (int i = 0; i < RESAMPLES; i++) {
            double sum = 0;
            double squares = 0;
            for (int j = 0; j < n; j++) {
                double score = scores[rng.below(n)];
                sum += score;
                squares += score * score;
            }
            double variance = Math.max(0, squares - sum * sum / n) / (n - 1);
            t[i] = sum == 0 ? 0 : sum / StrictMath.sqrt(n * variance);
        }
        Arrays.sort(t);
        int rank = (int) Math.round((RESAMPLES + 1) * (1 - level) / 2);
        return new Interval(t[rank - 1], t[RESAMPLES - rank]);
    }

    /// The quantiles of the t statistic with the correction for skewness by R. Willink (2005). The formula is the same
    /// as in `ci_willink` of [SimOutUtils](https://github.com/nunofachada/simoututils).
    private static Interval willink(double skewness, int n, double level) {
        double a = skewness / (6 * StrictMath.sqrt(n));
        DoubleUnaryOperator corrected = t -> (StrictMath.cbrt(1 + 6 * a * (t - a)) - 1) / (2 * a);
        double student = Summary.studentT(n - 1, level);
        return new Interval(corrected.applyAsDouble(-student), corrected.applyAsDouble(student));
    }
}
