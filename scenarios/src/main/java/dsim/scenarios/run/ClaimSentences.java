package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.scenarios.model.ExpectationSpec;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sentences that the checks of a scenario carry as {@code says}. */
final class ClaimSentences {

    /** The explanation of an {@code eventually} that has held after each of its triggers. */
    private static final Pattern WORST_CASE = Pattern.compile("worst case ([0-9]+) ms after the \\S+");

    private ClaimSentences() {}

    /** Those of the checks that were tested and hold. A run that ended early has none. */
    static ImmutableList<String> of(RunResult result) {
        ImmutableList<ExpectationSpec> claims = result.scenario().claims();
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        for (int i = 0; i < claims.size() && result.verdicts().size() == claims.size(); i++) {
            ExpectationSpec claim = claims.get(i);
            Verdict verdict = result.verdicts().get(i);
            if (!claim.says().isEmpty() && verdict.holds() && verdict.evaluated() > 0) {
                value(claim, verdict, result)
                        .ifPresent(value -> sentences.add(claim.says().replace("{value}", value)));
            }
        }
        return sentences.build();
    }

    private static Optional<String> value(ExpectationSpec claim, Verdict verdict, RunResult result) {
        if (claim instanceof ExpectationSpec.AtEnd atEnd) {
            return Optional.ofNullable(result.metrics().get(atEnd.measure().name()))
                    .map(ClaimSentences::quantity);
        } else if (claim instanceof ExpectationSpec.Eventually) {
            Matcher worst = WORST_CASE.matcher(verdict.explanation());
            return worst.matches()
                    ? Optional.of(Numbers.seconds(Long.parseLong(worst.group(1)) / 1e3))
                    : Optional.empty();
        }
        return Optional.of(RunReport.explanation(verdict));
    }

    private static String quantity(Measured measured) {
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
