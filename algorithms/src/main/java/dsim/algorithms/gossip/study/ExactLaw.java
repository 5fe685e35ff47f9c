package dsim.algorithms.gossip.study;

import dsim.reports.stats.Interval;
import dsim.reports.stats.Summary;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Optional;

/**
 * Fits the exact law of preferential attachment, which also describes the low degrees.
 *
 * <p>Let each newcomer make m links. Among the peers with at least k links, the odds of having more than k are m + t(k
 * − 2m). The exponent is 1 + 1/t, and t = 0 is no power law. This is the Waring model of Jones and Handcock (2003).
 */
final class ExactLaw {

    /** The law describes an infinite overlay, so the fit of a smaller overlay than this is biased. */
    private static final int PEERS_MIN = 1000;

    private static final int PEERS_PER_LINK_MIN = 500;
    private static final int HALVINGS = 40;

    private ExactLaw() {}

    /**
     * The exponent for the overlays' mean t. Empty if the overlays are too few or too small, or if t may be zero.
     *
     * @param links the number of links that each newcomer makes
     */
    static Optional<Exponent> fit(List<Tally> overlays, int links) {
        if (overlays.size() < Exponent.OVERLAYS_MIN
                || overlays.get(0).n() < Math.max(PEERS_MIN, PEERS_PER_LINK_MIN * links)) {
            return Optional.empty();
        }
        Summary fits = Summary.of(overlays.stream()
                .mapToDouble(degrees -> mostLikelyT(degrees, links))
                .toArray());
        Interval t = fits.tInterval(0.95);
        if (t.low() <= 0) {
            return Optional.empty();
        }
        Interval exponents = new Interval(exponent(t.high()), exponent(t.low()));
        return Optional.of(new Exponent(exponent(fits.mean()), Optional.of(exponents)));
    }

    private static double exponent(double t) {
        return 1 + 1 / t;
    }

    /** Exactly 0 if the likelihood only falls, so that exponential degrees do not pass for a steep power law. */
    private static double mostLikelyT(Tally degrees, int m) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < HALVINGS; i++) {
            double t = (low + high) / 2;
            if (slope(degrees, m, t) > 0) {
                low = t;
            } else {
                high = t;
            }
        }
        return low;
    }

    /** The derivative of the log-likelihood with respect to t. */
    private static double slope(Tally degrees, int m, double t) {
        double sum = 0;
        for (int k = m; k <= degrees.value(degrees.distinct() - 1); k++) {
            long atLeast = degrees.reaching(degrees.indexOf(k));
            long more = degrees.reaching(degrees.indexOf(k + 1));
            double odds = m + t * (k - 2 * m);
            sum += (k - 2 * m) * (more / odds - atLeast / (1 + odds));
        }
        return sum;
    }
}
