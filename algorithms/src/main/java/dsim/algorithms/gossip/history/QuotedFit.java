package dsim.algorithms.gossip.history;

import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Optional;

/// Chooses the fit whose α describes an overlay, so that a run and `measure alpha` quote the same number.
public final class QuotedFit {
    /// A smaller overlay has only a handful of possible degrees, so its discrete α hardly depends on how it has grown.
    public static final int PEERS_MIN = 10;

    /// The discrete fit of a shorter tail can give any α: the three largest degrees of 30 may give 15.
    public static final int TAIL_MIN = 10;

    /// Under a power law, most peers share a few low degrees. With this many different degrees per peer, hardly any do.
    private static final double EVEN_SHARE = 2 / 3.0;

    private QuotedFit() {}

    /// The discrete fit if it makes sense, and otherwise the usual fit. Empty if the degrees allow no fit.
    public static Optional<PowerLawFit> of(Tally degrees) {
        return discrete(degrees)
                .filter(fit -> !isEven(degrees) && !isTailTooShort(fit))
                .or(() -> PowerLawFit.usual(Scale.CONTINUOUS, degrees));
    }

    /// Empty unless there are enough peers, and two different degrees above zero.
    public static Optional<PowerLawFit> discrete(Tally degrees) {
        return degrees.n() >= PEERS_MIN && degrees.distinct() - degrees.indexOf(1) >= 2
                ? Optional.of(PowerLawFit.of(Scale.DISCRETE, degrees))
                : Optional.empty();
    }

    /// Whether a discrete fit covers too few peers to be quoted.
    public static boolean isTailTooShort(PowerLawFit discrete) {
        return discrete.tail() < TAIL_MIN;
    }

    /// Whether all degrees are about equally frequent, so that they have no tail.
    public static boolean isEven(Tally degrees) {
        return degrees.n() >= PEERS_MIN && degrees.distinct() > EVEN_SHARE * degrees.n();
    }

    /// The number of peers without a link.
    public static long unlinked(Tally degrees) {
        return degrees.n() - degrees.reaching(degrees.indexOf(1));
    }

    public static String nameOf(PowerLawFit fit) {
        return fit.law().scale() == Scale.DISCRETE ? "discrete fit" : "usual fit";
    }
}
