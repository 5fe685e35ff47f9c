package dsim.reports.stats;

/// A probability distribution of values from x<sub>min</sub> up.
public sealed interface TailLaw permits PowerLaw, ExponentialLaw, LogNormalLaw {

    /// The name of the distribution, such as `exponential`.
    String name();

    /// The logarithm of the probability (discrete) or density (continuous) at a value.
    ///
    /// @param x the value, at least x<sub>min</sub>
    double logLikelihood(double x);

    /// The complementary cumulative distribution function (CCDF): the probability of values ≥ x.
    ///
    /// @param x the value, at least x<sub>min</sub>
    double survival(double x);
}
