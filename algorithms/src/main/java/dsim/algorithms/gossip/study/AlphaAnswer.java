package dsim.algorithms.gossip.study;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Scale;
import dsim.reports.wording.Fold;
import dsim.reports.wording.PValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The answer of {@code measure alpha}: whether the claim of a lab holds, which rules build a power law, and their exponents. */
final class AlphaAnswer {

    private static final String TITLE = "Median α ± spread of single overlays, by the discrete fit";

    /** With more sizes, 80 columns have no room for the reason of a finding. */
    private static final int SIZES_BESIDE_REASON = 5;

    /** A row of the table by size. A rule's spreads have a row below its medians, so that many sizes fit. */
    private record Row(AttachmentTheory rule, boolean isSpread) {}

    private AlphaAnswer() {}

    static Answer of(AlphaReport report) {
        List<String> found = report.powerLaws().stream()
                .limit(1)
                .map(fit -> powerLaw(fit) + rejection(report.largest(fit.theory())))
                .toList(); // the table shows the others
        Table table = table(report, Fold.NEVER);
        List<String> sentences = new ArrayList<>();
        AlphaClaim.conclusion(report).ifPresent(sentences::add);
        sentences.addAll(found.isEmpty() ? List.of(noPowerLaw(report)) : found);
        int conclusions = sentences.size();
        AlphaClaim.comparison(report).ifPresent(sentences::add);
        return new Answer(ImmutableList.copyOf(sentences), ImmutableList.of(table)).leadingWith(conclusions);
    }

    /** The exponents to quote, by rule and size. */
    static Table table(AlphaReport report, String key) {
        return report.sizes().size() == 1 ? ofOneSize(report, key) : bySize(report, key);
    }

    private static Table ofOneSize(AlphaReport report, String key) {
        return Table.of(key, TITLE + footnote(report), Lists.transform(report.rules(), report::largest))
                .words("", "rule", AlphaAnswer::markedRule)
                .numbers("", "peers", DegreeFit::n)
                .numbers("", "α", AlphaAnswer::estimate)
                .numbers(
                        "",
                        "p",
                        fit -> fit.study()
                                .filter(any -> fit.isLargeEnough() && !fit.isEven())
                                .flatMap(PowerLawStudy::bootstrap)
                                .map(test -> Value.of(test.p(), 2)))
                .words("", "power law?", AlphaAnswer::finding)
                .build();
    }

    /** The discrete fit of evenly spread degrees finds no tail and means nothing. So these rules get the usual fit, which the lab uses. */
    private static String footnote(AlphaReport report) {
        return report.rules().stream().map(report::largest).anyMatch(DegreeFit::isEven) ? "; * by the usual fit" : "";
    }

    private static String markedRule(DegreeFit largest) {
        return (largest.theory().title() + (largest.isEven() ? " *" : "")).replace(' ', '\u00a0');
    }

    private static Table bySize(AlphaReport report, String key) {
        List<Row> rows = new ArrayList<>();
        for (AttachmentTheory rule : report.rules()) {
            rows.add(new Row(rule, false));
            if (report.of(rule).stream().anyMatch(fit -> spread(fit).isPresent())) {
                rows.add(new Row(rule, true));
            }
        }
        Table.Columns<Row> table = Table.of(key, TITLE + footnote(report), rows)
                .leading(1)
                .words("", "rule", row -> row.isSpread() ? "" : markedRule(report.largest(row.rule())));
        for (int n : report.sizes()) {
            table.numbers(
                    "",
                    (n == report.sizes().first() ? "N\u00a0=\u00a0" : "") + Numbers.grouped(n),
                    row -> cell(report, row, n));
        }
        boolean hasRoom = report.sizes().size() <= SIZES_BESIDE_REASON;
        Function<DegreeFit, String> finding = hasRoom ? AlphaAnswer::finding : AlphaReport::verdict;
        return table.words(
                        "",
                        hasRoom ? "last N: power law?" : "power law?",
                        row -> row.isSpread() ? "" : finding.apply(report.largest(row.rule())))
                .build();
    }

    private static Optional<String> cell(AlphaReport report, Row row, int n) {
        Optional<DegreeFit> fit =
                report.of(row.rule()).stream().filter(each -> each.n() == n).findFirst();
        if (row.isSpread()) {
            return Optional.of(fit.flatMap(AlphaAnswer::spread).orElse(""));
        }
        return report.largest(row.rule()).isEven()
                ? fit.flatMap(AlphaAnswer::usualAlpha)
                : fit.flatMap(DegreeFit::alpha).map(alpha -> Numbers.fixed(alpha.median(), 2));
    }

    private static Optional<String> usualAlpha(DegreeFit fit) {
        return fit.usualAlpha().map(alpha -> Numbers.fixed(alpha, 2));
    }

    private static Optional<String> spread(DegreeFit fit) {
        return fit.alpha().flatMap(MedianAlpha::spread).map(half -> "±" + Numbers.fixed(half, 2));
    }

    /** The remarks that only the whole report shows. */
    static Paragraphs remarks(AlphaReport report) {
        ImmutableList.Builder<String> remarks = ImmutableList.<String>builder().addAll(inTheoryOnly(report));
        AlphaClaim.nearest(report).ifPresent(remarks::add);
        return new Paragraphs("remarks", "", remarks.build());
    }

    private static String powerLaw(DegreeFit fit) {
        Attachment rule = fit.theory().rule();
        String name = rule.attach() == Attachment.Rule.PREFERENTIAL
                ? "Preferential attachment"
                        + (rule.attractiveness() == 0
                                ? ""
                                : " with a\u00a0=\u00a0" + Numbers.exact(rule.attractiveness()))
                : "The rule " + fit.theory().title();
        return name + " builds a power law, with α\u00a0=\u00a0"
                + fit.alpha().orElseThrow().text() + " for " + Numbers.grouped(fit.n())
                + " peers ("
                + fit.study()
                        .flatMap(PowerLawStudy::bootstrap)
                        .map(test -> PValue.text(test.p(), test.samples()))
                        .orElseThrow()
                        .replace(' ', '\u00a0')
                + " with " + Numbers.counted(fit.overlays(), "seed")
                + (fit.theory().exponent().isPresent() ? "; with many more, the test can reject it" : "")
                + ").";
    }

    /** A further sentence if the test rejects the largest overlay of a rule, so that a smaller one does not stand for all sizes. */
    private static String rejection(DegreeFit largest) {
        return isRejected(largest)
                ? " With " + Numbers.grouped(largest.n()) + " peers and " + Numbers.counted(largest.overlays(), "seed")
                        + ", the test rejects it."
                : "";
    }

    private static boolean isRejected(DegreeFit fit) {
        return fit.study().filter(study -> study.finding() == Finding.REJECTED).isPresent();
    }

    private static boolean isInTheoryOnly(DegreeFit fit) {
        return fit.theory().exponent().isPresent() && isRejected(fit);
    }

    /** Why the test rejects rules for which theory has a power law, and how close they are to their exact distribution. */
    private static List<String> inTheoryOnly(AlphaReport report) {
        return report.rules().stream()
                .map(report::largest)
                .filter(AlphaAnswer::isInTheoryOnly)
                .map(fit -> "For " + fit.theory().title() + ", theory has α\u00a0=\u00a0" + theory(fit)
                        + " for large degrees only; the measured shares are within "
                        + Numbers.significant(
                                fit.distanceFrom(fit.theory().law().orElseThrow()), 2) + " of its exact distribution.")
                .toList();
    }

    private static String noPowerLaw(AlphaReport report) {
        if (report.fits().stream()
                .flatMap(fit -> fit.study().stream())
                .anyMatch(study -> study.finding() == Finding.UNTESTED)) {
            return "A test for a power law needs --bootstrap.";
        }
        Optional<DegreeFit> approximate = report.rules().stream()
                .map(report::largest)
                .filter(fit -> fit.n() >= AlphaStudy.PROTOCOL_MAX && isInTheoryOnly(fit))
                .findFirst();
        if (approximate.isPresent()) {
            return "Preferential attachment builds only an approximate power law: with "
                    + Numbers.counted(approximate.get().overlays(), "seed") + ", the test rejects an exact one.";
        }
        boolean isTooSmall = report.sizes().last() < AlphaStudy.PROTOCOL_MAX
                && report.rules().stream().anyMatch(rule -> rule.exponent().isPresent());
        return "No overlay clearly follows a power law"
                + (isTooSmall ? "; these are too small to show one: try --sizes 10000." : ".");
    }

    private static Optional<String> estimate(DegreeFit fit) {
        return fit.isEven() ? usualAlpha(fit) : fit.alpha().map(MedianAlpha::text);
    }

    private static String theory(DegreeFit fit) {
        return Numbers.significant(fit.theory().exponent().orElseThrow(), 3);
    }

    private static String finding(DegreeFit fit) {
        if (fit.study().isEmpty()) {
            return "no: equal degrees";
        } else if (fit.isEven()) {
            return "no: evenly spread";
        }
        return switch (fit.study().get().finding()) {
            case POWER_LAW -> "yes";
            case REJECTED -> isInTheoryOnly(fit) ? "only approximately" : "no: fails the test";
            case UNDECIDED -> "others fit as well";
            case NOT_ENOUGH_DATA -> "sample too small";
            case UNTESTED -> "not tested";
        };
    }

    /** Where the published "3, then between 2 and 3" can come from; empty if that rule was not measured. */
    static Optional<String> originOfTheClaim(List<DegreeFit> all) {
        String exponents = exponents(all.stream()
                .filter(fit -> fit.theory().rule().attach() == Attachment.Rule.CAPPED_RANDOM
                        && fit.theory().rule().links() == AlphaStudy.LINKS
                        && fit.n() >= 20)
                .toList());
        return exponents.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The claim \"3, then between 2 and 3\" can come from a limit of 4 links: for capped-random the"
                                + " usual fit gives " + exponents
                                + ", although nearly all peers have the same degree.");
    }

    /** The mean over single overlays, with their standard deviation if there are several. */
    static String exponent(DegreeFit fit) {
        Stats alphas = fit.usualAlphas(Scale.CONTINUOUS);
        if (alphas.count() == 0) {
            return "no\u00a0fit";
        }
        return mean(alphas)
                + (alphas.count() == 1 ? "" : "\u00a0(" + Numbers.fixed(alphas.sampleStandardDeviation(), 2) + ")");
    }

    private static String exponents(List<DegreeFit> fits) {
        return fits.stream()
                .filter(fit -> fit.usualAlphas(Scale.CONTINUOUS).count() > 0)
                .map(fit -> mean(fit.usualAlphas(Scale.CONTINUOUS)) + " at N\u00a0=\u00a0" + Numbers.grouped(fit.n()))
                .collect(joining(", "));
    }

    private static String mean(Stats alphas) {
        return Numbers.grouped(alphas.mean(), 2);
    }
}
