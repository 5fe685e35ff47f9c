package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/// The sentences that the checks of a scenario carry as `says`.
final class ClaimSentences {

    private static final MathContext UPPER_BOUND = new MathContext(4, RoundingMode.CEILING);

    private ClaimSentences() {}

    /// The sentences of the checks that were tested and hold. A run that ended early has none.
    static ImmutableList<String> of(RunResult result) {
        ImmutableList<ExpectationSpec> claims = result.scenario().claims();
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        for (int i = 0; i < claims.size() && result.verdicts().size() == claims.size(); i++) {
            ExpectationSpec claim = claims.get(i);
            Verdict verdict = result.verdicts().get(i);
            if (!claim.says().isEmpty() && verdict.holds() && !verdict.isVacuous()) {
                value(claim, verdict, result)
                        .ifPresent(value ->
                                sentences.add(claim.says().replace("{value}", value) + evidence(claim, verdict)));
            }
        }
        return sentences.build();
    }

    /// A sentence that no violation was seen is followed by what was examined.
    private static String evidence(ExpectationSpec claim, Verdict verdict) {
        return claim.isOfSafety()
                        && verdict.judged().isPresent()
                        && !claim.says().contains("{value}")
                ? " Evidence: " + RunText.explanation(verdict) + "."
                : "";
    }

    private static Optional<String> value(ExpectationSpec claim, Verdict verdict, RunResult result) {
        if (claim.limitedMetric().isPresent()) {
            return Optional.ofNullable(
                            result.metrics().get(claim.limitedMetric().get().name()))
                    .map(ClaimSentences::quantity);
        } else if (claim.trigger().isPresent()) {
            return verdict.worstCase()
                    .map(time -> BigDecimal.valueOf(time.toNanos(), 9).round(UPPER_BOUND))
                    .map(seconds -> Numbers.seconds(seconds.doubleValue()));
        }
        return Optional.of(RunText.explanation(verdict));
    }

    static String quantity(Measured measured) {
        double value = measured.value().orElseThrow();
        return switch (measured.unit()) {
            case COUNT ->
                value == StrictMath.rint(value) || Math.abs(value) >= 1000
                        ? Numbers.grouped(value, 0)
                        : Numbers.significant(value, 3);
            case BYTES -> Numbers.counted(Math.round(value), "byte");
            case SECONDS -> Numbers.seconds(value);
            case MILLISECONDS -> Numbers.seconds(value / 1e3);
            case NANOSECONDS -> Numbers.seconds(value / 1e9);
            case RATIO -> Numbers.percent(value);
        };
    }
}
