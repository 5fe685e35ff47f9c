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
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The charts of {@code measure alpha}. */
final class AlphaCharts {

    private AlphaCharts() {}

    /** The chart that tests the claim, and then the degrees of its rules with their fits. */
    static ImmutableList<Chart> leading(AlphaReport report) {
        return ImmutableList.<Chart>builder()
                .add(usualFits(report))
                .addAll(fittedDegrees(report))
                .build();
    }

    private static ImmutableList<Chart> fittedDegrees(AlphaReport report) {
        return report.mainRules().stream()
                .map(rule -> report.powerLaws().stream()
                        .filter(fit -> fit.theory().equals(rule))
                        .findFirst()
                        .orElse(report.largest(rule)))
                .filter(fit -> fit.study().isPresent())
                .map(fit -> TailCharts.survival(
                        "",
                        "Degrees of " + Numbers.grouped(fit.n()) + " peers: "
                                + fit.theory().title()
                                + (fit.isEven() ? " (no power law, so the fit means nothing)" : ""),
                        "degree x",
                        fit.tally(),
                        fit.study().orElseThrow()))
                .collect(toImmutableList());
    }

    /** The usual fit of the main rules against the number of peers, beside the claim. */
    private static Chart usualFits(AlphaReport report) {
        Chart.Builder chart = Chart.titled(
                "",
                "The exponent α of the degrees, by the usual fit (Python's powerlaw.Fit)",
                Axis.log("number of peers N"),
                Axis.log("α"));
        for (AttachmentTheory rule : report.mainRules()) {
            List<DegreeFit> fitted = report.of(rule).stream()
                    .filter(fit -> fit.usualAlphas(Scale.CONTINUOUS).count() > 0)
                    .toList();
            double[] alphas = fitted.stream()
                    .mapToDouble(fit -> fit.usualAlphas(Scale.CONTINUOUS).mean())
                    .toArray();
            chart.with(Series.estimates(
                    rule.title(), fitted.stream().mapToDouble(DegreeFit::n).toArray(), alphas, alphas, alphas));
        }
        if (report.topHalf().isPresent()) {
            AlphaClaim.series(report.sizes().last())
                    .forEach(claim ->
                            chart.with(claim.withColour(report.mainRules().size())));
        }
        return chart.caption(
                        "Each measured mark is the mean over the overlays of one size. A fit always gives some α, even if the degrees follow no power law."
                                + " The discrete fit, which the test for a power law uses, gives other values than this fit.")
                .build();
    }

    /** The discrete fits of the rules that lead to a power law; for programs also with the claim as a band. */
    static ImmutableList<Section> againstSize(AlphaReport report) {
        if (report.rules().stream().noneMatch(rule -> rule.exponent().isPresent())) {
            return ImmutableList.of();
        }
        Series claim = Series.band(
                "claim for top-half",
                new double[] {4, 20, 30, StrictMath.max(31, report.sizes().last())},
                new double[] {4.75, 2.95, 2, 2},
                new double[] {4.85, 3.05, 3, 3});
        Chart.Builder forPrograms = discreteFits(report, bySize("alpha", "").with(claim));
        Chart.Builder forPeople =
                discreteFits(report, bySize("", "α by the discrete fit, where theory has a power law"));
        double[] sizes = report.fits().stream()
                .filter(fit -> fit.theory().exponent().isPresent() && hasExponent(fit))
                .mapToDouble(DegreeFit::n)
                .distinct()
                .sorted()
                .toArray();
        for (AttachmentTheory rule : report.rules()) {
            rule.exponent().ifPresent(theory -> {
                String name = "theory, " + rule.title();
                forPrograms.level(theory, name);
                forPeople.with(Series.line(
                                name,
                                sizes,
                                Arrays.stream(sizes).map(n -> theory).toArray())
                        .withColour(report.colour(rule)));
            });
        }
        return sizes.length < 2
                ? ImmutableList.of(forPrograms.build())
                : ImmutableList.of(forPeople.build(), forPrograms.build());
    }

    private static Chart.Builder bySize(String key, String title) {
        return Chart.titled(key, title, Axis.log("number of peers N"), Axis.linear("α"));
    }

    private static Chart.Builder discreteFits(AlphaReport report, Chart.Builder chart) {
        for (AttachmentTheory rule : report.rules()) {
            ImmutableList<DegreeFit> own =
                    report.of(rule).stream().filter(AlphaCharts::hasExponent).collect(toImmutableList());
            if (rule.exponent().isPresent()) {
                chart.with(Series.estimates(
                                rule.title(),
                                own.stream().mapToDouble(DegreeFit::n).toArray(),
                                numbers(own, study -> study.fit().alpha()),
                                numbers(own, AlphaReport::low),
                                numbers(own, AlphaReport::high))
                        .withColour(report.colour(rule)));
            }
        }
        return chart.caption("With 95 % intervals.");
    }

    private static double[] numbers(ImmutableList<DegreeFit> fits, ToDoubleFunction<PowerLawStudy> number) {
        return fits.stream()
                .mapToDouble(fit -> number.applyAsDouble(fit.study().orElseThrow()))
                .toArray();
    }

    /** The degrees with the largest number of peers, beside theory or the fitted laws. */
    static Optional<Chart> degrees(DegreeFit fit, int colour) {
        String key = fit.theory().title();
        String title = key + ", N = " + Numbers.grouped(fit.n());
        if (fit.theory().rule().isTopHalf()) {
            return Optional.of(byRank(key, title, fit, colour));
        }
        return fit.theory()
                .law()
                .map(law -> besideTheory(key, title, fit.tally(), law, colour))
                .or(() -> fit.study().map(study -> TailCharts.survival(key, title, "degree k", fit.tally(), study)));
    }

    private static Chart besideTheory(String key, String title, Tally tally, DegreeLaw law, int colour) {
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
                .with(Series.points("measured", k, observed).withColour(colour))
                .with(Series.line("theory", k, theory).withColour(colour))
                .build();
    }

    private static Chart byRank(String key, String title, DegreeFit fit, int colour) {
        int[] half = fit.halfGraph();
        int[] ranks = IntStream.range(0, half.length)
                .filter(i -> i % StrictMath.max(1, half.length / 100) == 0)
                .toArray();
        double[] x = Arrays.stream(ranks).mapToDouble(i -> i + 1.0).toArray();
        return Chart.titled(key, title, Axis.linear("peer, by rising degree"), Axis.linear("degree"))
                .with(Series.line(
                                "half graph",
                                x,
                                Arrays.stream(ranks).mapToDouble(i -> half[i]).toArray())
                        .withColour(colour))
                .with(Series.points(
                                "measured",
                                x,
                                Arrays.stream(ranks)
                                        .mapToDouble(i -> fit.degrees().get(i))
                                        .toArray())
                        .withColour(colour))
                .build();
    }

    private static boolean hasExponent(DegreeFit fit) {
        return fit.isLargeEnough()
                && fit.study().orElseThrow().tail().exponential().favoursPowerLaw();
    }
}
