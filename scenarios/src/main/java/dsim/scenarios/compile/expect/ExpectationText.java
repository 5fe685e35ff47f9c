package dsim.scenarios.compile.expect;

import dsim.algorithm.MetricDefinition;
import dsim.scenarios.model.ExpectationSpec;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Optional;

/// Formats an expectation in one line, such as `eventually leader-agreed within 6s after crash`.
public final class ExpectationText {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final MathContext OBSERVED = new MathContext(9);

    private ExpectationText() {}

    public static String of(ExpectationSpec spec) {
        return switch (spec) {
            case ExpectationSpec.Always always -> "always " + always.check().name();
            case ExpectationSpec.Eventually eventually ->
                "eventually " + eventually.check().name()
                        + within(eventually.within())
                        + " after " + eventually.after().word();
            case ExpectationSpec.Finally last -> "finally " + last.check().name() + within(spec.finalWindow());
            case ExpectationSpec.Sometimes sometimes ->
                "sometimes " + sometimes.check().name();
            case ExpectationSpec.AtEnd atEnd -> "at end " + atEnd.measure().name() + bounds(atEnd);
            case ExpectationSpec.History history -> "linearizable " + history.model();
        };
    }

    private static String bounds(ExpectationSpec.AtEnd atEnd) {
        MetricDefinition.Unit unit = atEnd.measure().unit();
        if (atEnd.min().equals(atEnd.max())) {
            return " is " + text(atEnd.min().getAsDouble(), unit);
        }
        StringBuilder bounds = new StringBuilder();
        atEnd.min().ifPresent(min -> bounds.append(" min ").append(text(min, unit)));
        atEnd.max().ifPresent(max -> bounds.append(" max ").append(text(max, unit)));
        return bounds.toString();
    }

    private static String text(double bound, MetricDefinition.Unit unit) {
        return text(new BigDecimal(bound, MathContext.DECIMAL64), unit);
    }

    /// The value of a metric, written like the bounds that it is compared with.
    public static String observed(double value, MetricDefinition.Unit unit) {
        return text(new BigDecimal(value, OBSERVED), unit);
    }

    private static String text(BigDecimal number, MetricDefinition.Unit unit) {
        return switch (unit) {
            case COUNT -> plain(number);
            case BYTES -> plain(number) + "B";
            case SECONDS -> plain(number) + "s";
            case MILLISECONDS -> plain(number) + "ms";
            case NANOSECONDS -> plain(number) + "ns";
            case RATIO -> plain(number.multiply(HUNDRED)) + "%";
        };
    }

    private static String within(Optional<Duration> limit) {
        return limit.map(time -> " within " + plain(BigDecimal.valueOf(time.toNanos(), 9)) + "s")
                .orElse("");
    }

    private static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
