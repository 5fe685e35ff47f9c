package dsim.scenarios.measure.powerlaw;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.chart.TailCharts;
import dsim.reports.stats.Interval;
import dsim.reports.stats.LikelihoodRatio;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Scale;
import dsim.reports.stats.TailLaw;
import dsim.reports.stats.Tally;
import dsim.reports.wording.PValue;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// The report of a power-law study.
///
/// @param name the name of the data, such as a file name
/// @param read what was read from it, and what was left out
public record PowerLawReport(String name, String read, Tally tally, PowerLawStudy.Plan plan, PowerLawStudy study) {

    /// The scale as text: discrete or continuous.
    public String scale() {
        return plan.scale() == Scale.DISCRETE ? "discrete" : "continuous";
    }

    /// The machine-readable results. `lr`: Vuong's normalised ratios, positive if they favour the power law.
    private ImmutableList<Fact> numbers() {
        PowerLawFit fit = study.fit();
        return ImmutableList.of(
                new Fact("alpha", "", Value.of(fit.alpha(), 4)),
                new Fact("alphaUsual", "", Value.of(usualAlpha(Scale.CONTINUOUS), 4)),
                new Fact("alphaLow", "", end(Interval::low)),
                new Fact("alphaHigh", "", end(Interval::high)),
                new Fact("stderr", "", Value.of(fit.standardError(), 4)),
                new Fact("xmin", "", Value.of(fit.xMin(), 4)),
                new Fact("ntail", "", fit.tail()),
                new Fact("n", "", fit.n()),
                new Fact("read", "", read),
                new Fact("D", "", Value.of(fit.distance(), 5)),
                new Fact(
                        "p",
                        "",
                        Value.of(
                                study.bootstrap()
                                        .map(test -> PValue.belowLimit(test.p(), 3))
                                        .orElse(Double.NaN),
                                3)),
                new Fact(
                        "lr",
                        "",
                        new Value.Total(
                                Optional.empty(),
                                ImmutableMap.of(
                                        "exponential",
                                        new Value.Quantity(
                                                study.tail().exponential().z(), 2, ""),
                                        "lognormal",
                                        new Value.Quantity(
                                                study.tail().logNormal().z(), 2, "")))));
    }

    private double usualAlpha(Scale scale) {
        return PowerLawFit.usual(scale, tally).orElseThrow().alpha();
    }

    private Value end(ToDoubleFunction<Interval> end) {
        return Value.of(study.interval().map(end::applyAsDouble).orElse(Double.NaN), 4);
    }

    private ImmutableList<Fact> words() {
        PowerLawFit fit = study.fit();
        ImmutableList.Builder<Fact> words = ImmutableList.builder();
        words.add(word("read", read));
        words.add(word(
                "values",
                Numbers.grouped(tally.n()) + ", " + Numbers.grouped(tally.distinct()) + " distinct, from "
                        + Numbers.exact(tally.value(0)) + " to " + Numbers.exact(tally.value(tally.distinct() - 1))
                        + "; treated as " + scale()));
        words.add(word(
                "alpha",
                Numbers.fixed(fit.alpha(), 4) + ", 95 % interval "
                        + study.interval()
                                .map(interval ->
                                        Numbers.fixed(interval.low(), 4) + " to " + Numbers.fixed(interval.high(), 4))
                                .orElse("–")
                        + " (exact maximum likelihood)"));
        words.add(word(
                "x_min", Numbers.exact(fit.xMin()) + (plan.xMin().isPresent() ? ", given" : ", where D is smallest")));
        words.add(word(
                "n_tail",
                Numbers.grouped(fit.tail()) + " of " + Numbers.grouped(fit.n()) + " values are x_min or larger"));
        words.add(word("D", Numbers.fixed(fit.distance(), 5) + " (Kolmogorov–Smirnov distance from the fit)"));
        words.add(word("p", bootstrap()));
        words.add(word("LR exponential", ratio(study.tail().exponential())));
        words.add(word("LR log-normal", ratio(study.tail().logNormal())));
        words.add(word(
                "all values",
                "against an exponential from the smallest value up: "
                        + ratio(study.whole().exponential())));
        if (plan.scale() == Scale.DISCRETE) {
            words.add(word(
                    "continuous",
                    "the continuous estimate from the same x_min is " + Numbers.fixed(study.continuousAlpha(), 4)
                            + "; it is biased for integers"));
        }
        words.add(word(
                "usual fit",
                Numbers.fixed(usualAlpha(Scale.CONTINUOUS), 4) + " as by Python's powerlaw.Fit(values)"
                        + (tally.isWhole()
                                ? "; with discrete=True " + Numbers.fixed(usualAlpha(Scale.DISCRETE), 4)
                                : "")));
        return words.build();
    }

    private static Fact word(String label, String text) {
        return new Fact("", label, text);
    }

    private String bootstrap() {
        Optional<String> said = study.bootstrap().map(test -> {
            String samples = Numbers.grouped(test.samples()) + " samples, seed " + plan.seed()
                    + (plan.xMin().isPresent() ? "" : ", x_min fitted in each");
            return (test.p() == 0 ? "less than " + PValue.bound(test.samples()) : Numbers.exact(test.p()))
                    + ", the share of samples from the fit that are at least as far from their own fits (" + samples
                    + ")";
        });
        return said.orElse("not computed (--bootstrap " + plan.samples() + ")");
    }

    private static String ratio(LikelihoodRatio ratio) {
        String which = "neither is significantly likelier";
        if (ratio.favoursPowerLaw()) {
            which = "the power law is likelier";
        } else if (ratio.favoursAlternative()) {
            which = "the alternative is likelier";
        }
        return "z = " + Numbers.fixed(ratio.z(), 2) + ", " + PValue.computed(ratio.p()) + ": " + which;
    }

    private Answer answer() {
        String finding = switch (study.finding()) {
            case POWER_LAW -> "The tail passes the test for a power law.";
            case REJECTED -> "The test rejects a power law, so α does not describe these values.";
            case UNDECIDED -> "Another law explains the tail at least as well as a power law.";
            case NOT_ENOUGH_DATA -> "The tail is too small to test for a power law.";
            case UNTESTED -> "Whether the tail is a power law is not tested: that needs a larger --bootstrap.";
        };
        ImmutableSet<String> shown = ImmutableSet.of("read", "values", "alpha", "n_tail", "p", "usual fit");
        return Answer.of(
                        "The " + scale() + " fit gives α = "
                                + Numbers.fixed(study.fit().alpha(), 2) + " for the values from "
                                + Numbers.exact(study.fit().xMin()) + " up.",
                        finding)
                .showing(Facts.topLevel(words().stream()
                        .filter(fact -> shown.contains(fact.label()))
                        .toArray(Fact[]::new)));
    }

    public Document document() {
        return new Document(
                "The tail of " + name,
                Status.NONE,
                study.verdict(),
                ImmutableList.of(
                        Facts.topLevel(numbers()),
                        TailCharts.survival(
                                "survival", "Share of values that are x or larger", "value x", tally, study),
                        new Facts("", "Fit", words()),
                        answer(),
                        // A rejected power law is a result and no failure, so only programs get it as a verdict.
                        new Value.Fields(() -> ImmutableMap.of(
                                        "verdict", status(study.finding()).toString()))
                                .asSection(),
                        TailCharts.histogram("histogram", "Histogram", "value x", tally, study),
                        new Paragraphs(
                                "notes",
                                "Notes",
                                ImmutableList.of(
                                        "An exponent between 2 and 3 is no evidence: other laws give one too. Evidence"
                                                + " is p ≥ 0.1, a large tail and a rejected exponential. On logarithmic"
                                                + " axes many laws look like a straight line over a decade or two.",
                                        "Method: A. Clauset, C. R. Shalizi, M. E. J. Newman, Power-Law Distributions in"
                                                + " Empirical Data, SIAM Review 51(4), 2009. LR is Vuong's normalised"
                                                + " likelihood ratio z from the same x_min up, positive where the power"
                                                + " law is likelier."))),
                Optional.of(data()),
                ImmutableList.of());
    }

    static Status status(Finding finding) {
        return switch (finding) {
            case POWER_LAW -> Status.PASS;
            case REJECTED -> Status.FAIL;
            default -> Status.INCONCLUSIVE;
        };
    }

    /// Each distinct value with its count, its empirical CCDF, and the CCDF of each fitted distribution.
    private Table data() {
        PowerLawFit fit = study.fit();
        return Table.of(
                        "values",
                        name,
                        IntStream.range(0, tally.distinct()).boxed().toList())
                .numbers("value", "value", i -> Value.of(tally.value(i), 0))
                .numbers("count", "count", tally::count)
                .numbers("share", "share reaching it", i -> Value.of((double) tally.reaching(i) / tally.n(), 6))
                .numbers("fit", "fit", i -> share(fit.law(), tally.value(i)))
                .numbers(
                        "exponential",
                        "exponential",
                        i -> share(study.tail().exponential().alternative(), tally.value(i)))
                .numbers(
                        "lognormal",
                        "lognormal",
                        i -> share(study.tail().logNormal().alternative(), tally.value(i)))
                .build();
    }

    /// The share of values that a distribution expects from a value up; none below x<sub>min</sub>.
    private Value share(TailLaw law, double value) {
        PowerLawFit fit = study.fit();
        return value < fit.xMin() ? Value.NONE : Value.of((double) fit.tail() / fit.n() * law.survival(value), 6);
    }
}
