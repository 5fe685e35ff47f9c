package dsim.reports.stats;

/// A power-law distribution: p(x) ∝ x<sup>-α</sup> for x ≥ x<sub>min</sub>. The discrete form is normalized by the
/// Hurwitz zeta function; the continuous form is the Pareto distribution.
///
/// Source: A. Clauset, C. R. Shalizi, M. E. J. Newman, _Power-Law Distributions in Empirical Data_, SIAM Review 51(4),
/// 2009, section 2 and appendix B.
public final class PowerLaw implements TailLaw {

    private static final int STEPS_MAX = 200;
    private static final double STEP_DONE = 1e-13;

    /// The upper limit of random values, for distributions without a mean.
    private static final double LARGEST = 1e300;

    private final Scale scale;
    private final double alpha;
    private final double xMin;
    private final Zeta zeta;
    private final double norm;

    /// Creates a distribution.
    ///
    /// @param alpha the exponent, above 1
    /// @param xMin the minimum value: positive, for a discrete distribution an integer
    /// @throws IllegalArgumentException if a parameter is out of range
    public PowerLaw(Scale scale, double alpha, double xMin) {
        if (!(alpha > 1 && alpha < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("an exponent must be greater than 1, not " + alpha);
        }
        checkXMin(scale, xMin);
        this.scale = scale;
        this.alpha = alpha;
        this.xMin = xMin;
        this.zeta = new Zeta(alpha);
        this.norm = scale == Scale.DISCRETE ? zeta.relative(xMin) : xMin / (alpha - 1);
    }

    static void checkXMin(Scale scale, double xMin) {
        boolean inRange = scale == Scale.DISCRETE ? xMin >= 1 && xMin == StrictMath.rint(xMin) : xMin > 0;
        if (!inRange || xMin == Double.POSITIVE_INFINITY) {
            throw new IllegalArgumentException(
                    scale == Scale.DISCRETE
                            ? "x_min of a discrete law must be a positive integer, not " + xMin
                            : "x_min must be positive, not " + xMin);
        }
    }

    /// The maximum likelihood estimate. The discrete one is exact, not an approximation by the continuous estimator.
    ///
    /// @param meanLogRatio the mean of ln(x/x<sub>min</sub>) over the values from x<sub>min</sub> up: positive
    /// @throws IllegalArgumentException if the mean is not positive, which means that all values are x<sub>min</sub>,
    ///     or if x<sub>min</sub> is out of range
    public static PowerLaw likeliest(Scale scale, double meanLogRatio, double xMin) {
        checkXMin(scale, xMin);
        if (!(meanLogRatio > 0 && meanLogRatio < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("the mean of ln(x/x_min) must be positive, not " + meanLogRatio);
        }
        double alpha = scale == Scale.DISCRETE ? discreteAlpha(meanLogRatio, xMin) : 1 + 1 / meanLogRatio;
        return new PowerLaw(scale, alpha, xMin);
    }

    /// Solves for the exponent by Newton's method, with ln(mean of the distribution) as a function of ln(α - 1). This
    /// function is nearly linear close to the continuous form and has no inflection, so the method converges with steps
    /// of at most 1.
    private static double discreteAlpha(double meanLogRatio, double xMin) {
        double wanted = StrictMath.log(meanLogRatio);
        double logExcess = -StrictMath.log(meanLogRatio - StrictMath.log1p(-0.5 / xMin));
        for (int step = 0; step < STEPS_MAX; step++) {
            double excess = StrictMath.exp(logExcess);
            Zeta.LogMoments moments = new Zeta(1 + excess).logMoments(xMin);
            double slope = -excess * moments.variance() / moments.mean();
            double move = (wanted - StrictMath.log(moments.mean())) / slope;
            logExcess += Math.clamp(move, -1, 1);
            if (StrictMath.abs(move) < STEP_DONE) {
                return 1 + StrictMath.exp(logExcess);
            }
        }
        throw new AssertionError("no exponent found for mean ln(x/x_min) " + meanLogRatio + " at x_min " + xMin);
    }

    /// The exponent, above 1.
    public double alpha() {
        return alpha;
    }

    @Override
    public String name() {
        return "power law";
    }

    public Scale scale() {
        return scale;
    }

    /// The minimum value.
    public double xMin() {
        return xMin;
    }

    @Override
    public double logLikelihood(double x) {
        return -alpha * StrictMath.log(x / xMin) - StrictMath.log(norm);
    }

    @Override
    public double survival(double x) {
        double ratio = StrictMath.log(xMin / x);
        return scale == Scale.DISCRETE
                ? StrictMath.exp(alpha * ratio) * (zeta.relative(x) / norm)
                : StrictMath.exp((alpha - 1) * ratio);
    }

    /// The inverse of the CCDF: the largest value that is reached with a probability. Converts uniform random numbers
    /// to random numbers of this distribution.
    ///
    /// @param share the probability, above 0 and at most 1
    double reachedBy(double share) {
        if (scale == Scale.CONTINUOUS) {
            return xMin * StrictMath.exp(-StrictMath.log(share) / (alpha - 1));
        }
        double reached = xMin;
        double beyond = 2 * xMin;
        while (beyond < LARGEST && survival(beyond) >= share) {
            reached = beyond;
            beyond *= 2;
        }
        while (true) {
            double middle = StrictMath.floor(reached + (beyond - reached) / 2);
            if (middle <= reached || middle >= beyond) {
                return reached;
            } else if (survival(middle) >= share) {
                reached = middle;
            } else {
                beyond = middle;
            }
        }
    }
}
