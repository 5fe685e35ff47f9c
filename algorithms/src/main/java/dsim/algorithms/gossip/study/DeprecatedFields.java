package dsim.algorithms.gossip.study;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.document.Section;
import dsim.document.Value;
import dsim.reports.stats.Bootstrap;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.PowerLawStudy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The deprecated JSON fields of the study of α. */
final class DeprecatedFields {

    /** The Kolmogorov–Smirnov distance times √n that chance exceeds in 1 of 100 samples. */
    private static final double CRITICAL = 1.63;

    private DeprecatedFields() {}

    static Section of(List<DegreeFit> fits) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "verdicts",
                        verdicts(fits),
                        "warnings",
                        fits.stream()
                                .filter(fit -> !fit.fits().isLargeEnough())
                                .map(fit -> fit.theory().title() + ": not enough data at N = " + fit.n())
                                .toList(),
                        "overlays",
                        Lists.transform(fits, DeprecatedFields::overlay)))
                .asSection();
    }

    private static List<?> verdicts(List<DegreeFit> fits) {
        List<Object> verdicts = new ArrayList<>();
        List<DegreeFit> topHalf =
                fits.stream().filter(fit -> fit.theory().rule().isTopHalf()).toList();
        if (!topHalf.isEmpty()) {
            verdicts.add(verdict(hasPowerLaw(topHalf) ? "open" : "fails", "the claim that top-half gives a power law"));
            boolean isHalfGraph = topHalf.stream().allMatch(fit -> fit.fits().isEven());
            verdicts.add(verdict(isHalfGraph ? "holds" : "fails", "the rule builds the half graph"));
        }
        Multimaps.index(fits, DegreeFit::theory).asMap().forEach((rule, own) -> {
            if (rule.exponent().isPresent()) {
                DegreeFit largest = Collections.max(own, Comparator.comparingInt(DegreeFit::n));
                boolean isClose =
                        largest.distanceFrom(rule.law().orElseThrow()) * StrictMath.sqrt(largest.n()) < CRITICAL;
                verdicts.add(verdict(isClose ? "holds" : "open", rule.title() + " follows its exact law"));
            } else if (!rule.rule().isTopHalf()) {
                verdicts.add(verdict(hasPowerLaw(own) ? "fails" : "holds", rule.title() + " gives no power law"));
            }
        });
        return verdicts;
    }

    private static boolean hasPowerLaw(Collection<DegreeFit> fits) {
        return fits.stream()
                .flatMap(fit -> fit.fits().pooled().stream())
                .anyMatch(study -> study.finding() == PowerLawStudy.Finding.POWER_LAW);
    }

    private static ImmutableMap<String, String> verdict(String word, String statement) {
        return ImmutableMap.of("verdict", word, "says", statement);
    }

    private static ImmutableMap<String, ?> overlay(DegreeFit fit) {
        Map<Integer, Integer> peersByDegree = new LinkedHashMap<>();
        Arrays.stream(fit.degrees()).forEach(degree -> peersByDegree.merge(degree, 1, Integer::sum));
        return ImmutableMap.of(
                "degrees",
                peersByDegree,
                "claim",
                fit.theory().rule().isTopHalf() ? AlphaClaim.textFor(fit.n()) : "–",
                "theory",
                fit.theory().words(),
                "fit",
                fit.fits().pooled().map(DeprecatedFields::fit));
    }

    private static ImmutableMap<String, ?> fit(PowerLawStudy study) {
        PowerLawFit fit = study.fit();
        return ImmutableMap.of(
                "alpha",
                fit.alpha(),
                "stderr",
                fit.standardError(),
                "xmin",
                fit.xMin(),
                "ntail",
                fit.tail(),
                "n",
                fit.n(),
                "D",
                fit.distance(),
                "p",
                study.bootstrap().map(Bootstrap::p),
                "lr",
                ImmutableMap.of(
                        "exponential",
                        study.tail().exponential().z(),
                        "lognormal",
                        study.tail().logNormal().z()),
                "verdict",
                study.verdict());
    }
}
