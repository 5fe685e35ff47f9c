package dsim.algorithms.gossip.study;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.math.Stats;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Scale;
import java.util.List;
import java.util.Optional;

/** The answer of {@code measure alpha} in words: the exponent of the usual fit, and whether the degrees follow a power law. */
final class AlphaAnswer {

    private AlphaAnswer() {}

    /** Two sentences on the fits of one rule, which are sorted by size. */
    static Paragraphs of(List<DegreeFit> fits) {
        DegreeFit largest = fits.get(fits.size() - 1);
        String exponents = exponents(fits);
        return new Paragraphs(
                "answer",
                "",
                ImmutableList.of("With the rule " + largest.theory().title() + ", the usual fit gives "
                        + (exponents.isEmpty() ? "no α" : "α = " + exponents) + ". " + verdict(largest) + "."));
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
            return "–";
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
        } else if (fit.theory().rule().isTopHalf() && fit.isHalfGraph()) {
            return "The degrees follow no power law: they are spread evenly, so α describes only the few highest ones";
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
