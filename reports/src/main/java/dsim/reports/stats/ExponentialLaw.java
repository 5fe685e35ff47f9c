package dsim.reports.stats;

/// An exponential tail: p(x) ∝ e<sup>-λx</sup> for x ≥ x<sub>min</sub>. The discrete form is the geometric
/// distribution.
///
/// @param rate the rate λ, positive
public record ExponentialLaw(Scale scale, double rate, double xMin) implements TailLaw {

    /// The maximum likelihood estimate (closed form) for a tail with at least two distinct values.
    static ExponentialLaw fit(Scale scale, Tail tail, double xMin) {
        double excess = tail.mean(x -> x - xMin);
        return new ExponentialLaw(scale, scale == Scale.DISCRETE ? StrictMath.log1p(1 / excess) : 1 / excess, xMin);
    }

    @Override
    public String name() {
        return "exponential";
    }

    @Override
    public double logLikelihood(double x) {
        double first = scale == Scale.DISCRETE ? -StrictMath.expm1(-rate) : rate;
        return StrictMath.log(first) - rate * (x - xMin);
    }

    @Override
    public double survival(double x) {
        return StrictMath.exp(-rate * (x - xMin));
    }
}
