package dsim.reports.stats;

import dsim.reports.wording.PValue;
import org.apache.commons.math3.special.Erf;

/// Vuong's likelihood ratio test between a power law and an alternative distribution.
///
/// Source: Q. H. Vuong, _Likelihood Ratio Tests for Model Selection and Non-Nested Hypotheses_, Econometrica 57(2),
/// 1989, as in appendix C of Clauset, Shalizi and Newman (2009).
///
/// A log-normal can imitate a power law, so its z is usually close to 0 even for a true power law. With extreme
/// parameters, a log-normal turns into a power law. If that limit fits best, dsim sets z to 0.
///
/// @param alternative the alternative distribution
/// @param ratio R, the sum of ln(p<sub>power law</sub>/p<sub>alternative</sub>) over the values: positive if the power
///     law is more likely
/// @param z R divided by its standard deviation σ√n; 0 if both distributions are equal on the values
/// @param p the two-sided p-value of the null hypothesis that both distributions fit equally well. Below 0.1 the sign
///     of R is significant.
public record LikelihoodRatio(TailLaw alternative, double ratio, double z, double p) {

    /// The p-value below which the sign of a ratio is significant (Clauset, Shalizi, Newman, section 5.1).
    public static final double TRUSTED_BELOW = PValue.LIMIT;

    /// Smaller differences between the log-likelihoods of a value are rounding errors.
    private static final double ROUNDED = 1e-12;

    /// Compares a power law with another distribution of the same scale and x<sub>min</sub>.
    static LikelihoodRatio of(Tail tail, PowerLaw law, TailLaw alternative) {
        double n = tail.n();
        double mean = tail.mean(x -> law.logLikelihood(x) - alternative.logLikelihood(x));
        double variance = tail.mean(x -> {
            double deviation = law.logLikelihood(x) - alternative.logLikelihood(x) - mean;
            return deviation * deviation;
        });
        double z = variance > ROUNDED * ROUNDED ? mean * StrictMath.sqrt(n / variance) : 0;
        return new LikelihoodRatio(alternative, n * mean, z, Erf.erfc(StrictMath.abs(z) / StrictMath.sqrt(2)));
    }

    /// Whether the power law explains the values significantly better.
    public boolean favoursPowerLaw() {
        return z > 0 && p < TRUSTED_BELOW;
    }

    /// Whether the alternative explains the values significantly better.
    public boolean favoursAlternative() {
        return z < 0 && p < TRUSTED_BELOW;
    }
}
