package dsim.algorithms.gossip.study;

import com.google.common.collect.ImmutableList;
import com.google.common.math.Stats;
import com.google.common.primitives.ImmutableIntArray;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.reports.stats.DegreeLaw;
import dsim.reports.stats.Degrees;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The degrees of the peers of one or several overlays, and the power law that fits them best.
 *
 * @param theory of the rule by which the overlays grew
 * @param n number of peers of each overlay
 * @param degrees of all peers of all overlays, rising
 * @param study empty if there are no two different degrees
 * @param usualFits the usual fits of the single overlays, on both scales
 * @param alpha the exponent to quote; empty if none makes sense
 */
record DegreeFit(
        AttachmentTheory theory,
        int n,
        boolean isByProtocol,
        ImmutableIntArray degrees,
        Optional<PowerLawStudy> study,
        ImmutableList<PowerLawFit> usualFits,
        Optional<MedianAlpha> alpha) {

    /**
     * Fits power laws to the degrees of some overlays.
     *
     * @param isTextOnly whether to skip the bootstrap of a tail that is too short, since only the data files contain its results
     */
    static DegreeFit of(
            OverlayGrowth growth,
            boolean isByProtocol,
            ImmutableList<ImmutableIntArray> overlays,
            PowerLawStudy.Plan plan,
            boolean isTextOnly) {
        int[] rising = overlays.stream()
                .flatMapToInt(ImmutableIntArray::stream)
                .sorted()
                .toArray();
        ImmutableList.Builder<PowerLawFit> usualFits = ImmutableList.builder();
        List<Tally> tallies =
                overlays.stream().map(overlay -> Tally.of(overlay.toArray())).toList();
        for (Tally tally : tallies) {
            for (Scale scale : Scale.values()) {
                PowerLawFit.usual(scale, tally).ifPresent(usualFits::add);
            }
        }
        Tally all = Tally.of(rising);
        boolean skipsTest =
                isTextOnly && isFitted(all) && PowerLawFit.of(plan.scale(), all).tail() < PowerLawStudy.TAIL_MIN;
        AttachmentTheory theory = new AttachmentTheory(growth.rule());
        boolean hasTail =
                growth.rule().attach() != Attachment.Rule.CAPPED_RANDOM && !isEven(theory, growth.n(), rising);
        return new DegreeFit(
                theory,
                growth.n(),
                isByProtocol,
                ImmutableIntArray.copyOf(rising),
                study(all, skipsTest ? plan.withSamples(0) : plan),
                usualFits.build(),
                hasTail ? MedianAlpha.of(tallies) : Optional.empty());
    }

    int overlays() {
        return degrees.length() / n;
    }

    /** The exponents of the single overlays. */
    Stats usualAlphas(Scale scale) {
        return Stats.of(usualFits.stream()
                .filter(fit -> fit.law().scale() == scale)
                .mapToDouble(PowerLawFit::alpha)
                .toArray());
    }

    /** The mean exponent of the single overlays, with degrees treated as continuous. */
    Optional<Double> usualAlpha() {
        return Optional.of(usualAlphas(Scale.CONTINUOUS))
                .filter(alphas -> alphas.count() > 0)
                .map(Stats::mean);
    }

    boolean isPowerLaw() {
        return alpha.isPresent()
                && study.filter(found -> found.finding() == Finding.POWER_LAW).isPresent();
    }

    /** Whether the degrees are spread evenly, which rules out a power law without a test. */
    boolean isEven() {
        return isEven(theory, n, degrees.toArray());
    }

    private static boolean isEven(AttachmentTheory theory, int n, int[] rising) {
        return theory.rule().isTopHalf() && Arrays.equals(halfGraph(theory, n), rising);
    }

    boolean isHalfGraph() {
        return Arrays.equals(halfGraph(), degrees.toArray());
    }

    /** The power law that fits some degrees best; empty if there are no two different ones. */
    static Optional<PowerLawStudy> study(Tally tally, PowerLawStudy.Plan plan) {
        return isFitted(tally) ? Optional.of(PowerLawStudy.of(tally, plan)) : Optional.empty();
    }

    static boolean isFitted(Tally tally) {
        return tally.distinct() - tally.indexOf(Double.MIN_VALUE) >= 2;
    }

    Tally tally() {
        return Tally.of(degrees.toArray());
    }

    /** Whether there are enough peers for a statement on a power law. */
    boolean isLargeEnough() {
        return study.filter(found -> found.finding() != Finding.NOT_ENOUGH_DATA).isPresent();
    }

    /** The degrees of the half graph, rising: what the rule of the assignment builds. */
    int[] halfGraph() {
        return halfGraph(theory, n);
    }

    private static int[] halfGraph(AttachmentTheory theory, int n) {
        int[] half = Degrees.halfGraph(n, theory.rule().attach() == Attachment.Rule.TOP_HALF);
        Arrays.sort(half);
        return half;
    }

    /** The largest difference between the share of peers that have a degree or more, and the share that a law predicts. */
    double distanceFrom(DegreeLaw law) {
        Tally tally = tally();
        double largest = 0;
        long reaching = tally.n();
        for (int i = 0; i < tally.distinct(); i++) {
            long degree = (long) tally.value(i);
            double share = (double) reaching / tally.n();
            reaching -= tally.count(i);
            double next = (double) reaching / tally.n();
            largest = StrictMath.max(largest, StrictMath.abs(share - law.survival(degree)));
            largest = StrictMath.max(largest, StrictMath.abs(next - law.survival(degree + 1)));
        }
        return largest;
    }
}
