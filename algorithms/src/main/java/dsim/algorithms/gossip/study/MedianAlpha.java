package dsim.algorithms.gossip.study;

import dsim.document.Numbers;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Summary;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The median of the discrete fits of single overlays. It settles with more seeds, unlike one fit of all their degrees together: with many
 * small overlays, that fit moves x<sub>min</sub> into the cut-off near N, and its α grows.
 *
 * @param spread the median absolute deviation: half of the fits lie within it, and it never reaches below the smallest fit. Empty for a single overlay
 */
record MedianAlpha(double median, Optional<Double> spread) {

    /** A smaller overlay has only a handful of possible degrees, so its α hardly depends on the rule. */
    static final int PEERS_MIN = 10;

    /** Fits each overlay. Empty if the overlays are too small, or if most of them allow no fit. */
    static Optional<MedianAlpha> of(List<Tally> overlays) {
        double[] alphas = overlays.stream()
                .filter(degrees -> degrees.n() >= PEERS_MIN && DegreeFit.isFitted(degrees))
                .mapToDouble(degrees -> PowerLawFit.of(Scale.DISCRETE, degrees).alpha())
                .toArray();
        if (2 * alphas.length <= overlays.size()) {
            return Optional.empty();
        }
        double median = Summary.of(alphas).median();
        double spread = Summary.of(Arrays.stream(alphas)
                        .map(alpha -> Math.abs(alpha - median))
                        .toArray())
                .median();
        return Optional.of(new MedianAlpha(median, alphas.length > 1 ? Optional.of(spread) : Optional.empty()));
    }

    double low() {
        return median - spread.orElse(0.0);
    }

    double high() {
        return median + spread.orElse(0.0);
    }

    /** Such as {@code 2.52 ± 0.31}. */
    String text() {
        return Numbers.fixed(median, 2)
                + spread.map(half -> "\u00a0±\u00a0" + Numbers.fixed(half, 2)).orElse("");
    }
}
