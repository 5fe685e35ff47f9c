package dsim.algorithms.gossip.study;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.reports.chart.TailCharts;
import dsim.reports.stats.DegreeLaw;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The charts of {@code measure alpha}. */
final class AlphaCharts {

    private AlphaCharts() {}

    /** The exponents of the rules that lead to a power law, beside theory and the claim for the other rule. */
    static ImmutableList<Section> againstSize(AlphaReport report) {
        ImmutableList<AttachmentTheory> powerLaws = report.rules().stream()
                .filter(rule -> rule.exponent().isPresent())
                .collect(toImmutableList());
        if (powerLaws.isEmpty()) {
            return ImmutableList.of();
        }
        int most = StrictMath.max(31, report.sizes().last());
        Chart.Builder chart = Chart.titled(
                        "alpha", "Exponent α by number of peers", Axis.log("peers N"), Axis.linear("α"))
                .with(Series.band(
                        "claim for top-half",
                        new double[] {4, 20, 30, most},
                        new double[] {4.75, 2.95, 2, 2},
                        new double[] {4.85, 3.05, 3, 3}));
        for (AttachmentTheory rule : powerLaws) {
            ImmutableList<DegreeFit> own =
                    report.of(rule).stream().filter(AlphaCharts::hasExponent).collect(toImmutableList());
            chart.with(Series.estimates(
                            rule.title(),
                            own.stream().mapToDouble(DegreeFit::n).toArray(),
                            numbers(own, study -> study.fit().alpha()),
                            numbers(own, AlphaReport::low),
                            numbers(own, AlphaReport::high)))
                    .level(rule.exponent().orElseThrow(), "theory, " + rule.title());
        }
        return ImmutableList.of(chart.caption(
                        "With 95 % intervals. Only preferential attachment leads to a power law; the other rules have no"
                                + " exponent to show.")
                .build());
    }

    private static double[] numbers(ImmutableList<DegreeFit> fits, ToDoubleFunction<PowerLawStudy> number) {
        return fits.stream()
                .mapToDouble(fit -> number.applyAsDouble(fit.study().orElseThrow()))
                .toArray();
    }

    /** The degrees with the largest number of peers, beside theory or the fitted laws. */
    static Optional<Chart> degrees(DegreeFit fit) {
        String key = fit.theory().title();
        String title = key + ", N = " + Numbers.grouped(fit.n());
        if (fit.theory().rule().isTopHalf()) {
            return Optional.of(byRank(key, title, fit));
        }
        return fit.theory()
                .law()
                .map(law -> besideTheory(key, title, fit.tally(), law))
                .or(() -> fit.study().map(study -> TailCharts.survival(key, title, "degree k", fit.tally(), study)));
    }

    private static Chart besideTheory(String key, String title, Tally tally, DegreeLaw law) {
        double[] k = new double[tally.distinct()];
        double[] observed = new double[k.length];
        double[] theory = new double[k.length];
        long reaching = tally.n();
        for (int i = 0; i < k.length; i++) {
            k[i] = tally.value(i);
            observed[i] = (double) reaching / tally.n();
            theory[i] = law.survival((long) k[i]);
            reaching -= tally.count(i);
        }
        return Chart.titled(key, title, Axis.log("degree k"), Axis.log("share of peers ≥ k"))
                .with(Series.points("measured", k, observed))
                .with(Series.line("theory", k, theory))
                .build();
    }

    private static Chart byRank(String key, String title, DegreeFit fit) {
        int[] half = fit.halfGraph();
        int[] ranks = IntStream.range(0, half.length)
                .filter(i -> i % StrictMath.max(1, half.length / 100) == 0)
                .toArray();
        double[] x = Arrays.stream(ranks).mapToDouble(i -> i + 1.0).toArray();
        return Chart.titled(key, title, Axis.linear("peer, by rising degree"), Axis.linear("degree"))
                .with(Series.line(
                        "half graph",
                        x,
                        Arrays.stream(ranks).mapToDouble(i -> half[i]).toArray()))
                .with(Series.points(
                        "measured",
                        x,
                        Arrays.stream(ranks)
                                .mapToDouble(i -> fit.degrees().get(i))
                                .toArray()))
                .build();
    }

    private static boolean hasExponent(DegreeFit fit) {
        return fit.isLargeEnough()
                && fit.study().orElseThrow().tail().exponential().favoursPowerLaw();
    }
}
