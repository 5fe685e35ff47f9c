package dsim.algorithms.gossip.study;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.math.Stats;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Scale;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The answer of {@code measure alpha} in words: the exponent of the usual fit, and whether the degrees follow a power law. */
final class AlphaAnswer {

    private AlphaAnswer() {}

    static Answer of(AlphaReport report) {
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        AttachmentTheory rule = report.rules().stream()
                .filter(each -> each.rule().isTopHalf())
                .findFirst()
                .orElse(report.rules().get(0));
        List<DegreeFit> fits = report.of(rule);
        DegreeFit largest = fits.get(fits.size() - 1);
        if (rule.rule().isTopHalf()) {
            sentences.add("A published lab program makes four claims for the rule " + rule.title() + ".");
            Stream.of(AlphaClaim.values()).forEach(claim -> sentences.add(claim.verdict(fits)));
            sentences.add(
                    largest.isHalfGraph()
                            ? "The power law is not reproduced: the degrees are spread evenly."
                            : verdict(largest) + ".");
        } else {
            String exponents = exponents(fits);
            sentences.add("With the rule " + rule.title() + ", the usual fit gives "
                    + (exponents.isEmpty() ? "no α" : "α = " + exponents) + ". " + verdict(largest) + ".");
        }
        return new Answer(sentences.add(toQuote(report)).build(), ImmutableList.of(table(report)));
    }

    private static Table table(AlphaReport report) {
        Table.Columns<AttachmentTheory> table =
                Table.of("", "", report.rules()).words("", "α by the usual fit", AttachmentTheory::title);
        for (int n : report.sizes()) {
            table.numbers(
                    "",
                    "N=" + Numbers.grouped(n),
                    rule -> report.of(rule).stream()
                            .filter(fit -> fit.n() == n
                                    && fit.usualAlphas(Scale.CONTINUOUS).count() > 0)
                            .findFirst()
                            .map(fit -> mean(fit.usualAlphas(Scale.CONTINUOUS)))
                            .orElse("no fit"));
        }
        return table.build();
    }

    /** Which estimate to quote, with the largest overlay that has an exponent in theory as the example. */
    private static String toQuote(AlphaReport report) {
        String advice = "Quote the discrete fit: the usual fit treats degrees as continuous, which overestimates α.";
        return report.fits().stream()
                .filter(fit -> fit.theory().exponent().isPresent() && fit.isLargeEnough())
                .max(Comparator.comparingInt(DegreeFit::n))
                .map(fit -> advice + " For " + fit.theory().title() + " at N\u00a0=\u00a0" + Numbers.grouped(fit.n())
                        + ", the discrete fit gives "
                        + Numbers.fixed(fit.study().orElseThrow().fit().alpha(), 2) + " and theory "
                        + Numbers.fixed(fit.theory().exponent().orElseThrow(), 2) + ".")
                .orElse("Quote α only for a power law, and then the discrete fit: the usual fit treats degrees as"
                        + " continuous, which overestimates α.");
    }

    /** Where the published "3, then between 2 and 3" can come from; empty if that rule was not measured. */
    static Optional<String> originOfTheClaim(List<DegreeFit> all) {
        String exponents = exponents(all.stream()
                .filter(fit -> fit.theory().rule().attach() == Attachment.Rule.CAPPED_RANDOM && fit.n() >= 20)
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

    private static String verdict(DegreeFit fit) {
        if (fit.study().isEmpty()) {
            return "All peers have the same degree";
        }
        Finding finding = fit.study().get().finding();
        return "With " + Numbers.grouped(fit.n()) + " peers, "
                + switch (finding) {
                    case POWER_LAW -> "the degrees pass the test for a power law";
                    case REJECTED -> "the test rejects a power law";
                    case UNDECIDED -> "another law explains the degrees at least as well as a power law";
                    case NOT_ENOUGH_DATA -> "the tail is too small to test for a power law";
                    case UNTESTED -> "a test for a power law needs --bootstrap";
                };
    }
}
