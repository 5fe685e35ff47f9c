package dsim.reports.print;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.document.Command;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.document.Value;
import java.math.BigDecimal;
import java.util.Map;

/// Formats values as text.
final class ValueText {

    /// The maximum number of parts of a total that are printed.
    private static final int PARTS_MAX = 24;

    private static final int NANO_DIGITS = 9;

    /// A smaller estimate is written with an exponent, because its decimals would be little more than zeros.
    private static final double TINY = 1e-6;

    private ValueText() {}

    /// The readable form with unit.
    static String withUnit(Value value) {
        if (value instanceof Value.Quantity number && !Double.isNaN(number.value())) {
            return shown(value) + (number.unit().isEmpty() ? "" : " " + number.unit());
        }
        return value instanceof Value.Time ? shown(value) + " s" : shown(value);
    }

    /// The readable form without unit.
    static String shown(Value value) {
        return switch (value) {
            case Value.Text text -> PlainText.escaped(text.text());
            case Value.Link link -> PlainText.escaped(link.text());
            case Value.Whole whole -> whole.value().toString();
            case Value.Quantity number -> Numbers.grouped(number.value(), number.decimals());
            case Value.Estimate estimate -> estimate(estimate);
            case Value.Time time -> Numbers.grouped(Numbers.inSeconds(time.nanos()), 3);
            case Value.Total total -> total(total);
            case Value.Rows rows -> Numbers.counted(rows.table().rows().size(), "row");
            case Value.Check check -> check.isPassed() ? "passed" : "FAILED";
            case Command command -> PlainText.escaped(command.toString());
            case Status status -> status.name();
            case Value.Fields _ -> throw new AssertionError("never shown as text: " + value);
        };
    }

    /// An estimate with its confidence interval, rounded to two significant digits of the distance to the nearer end.
    private static String estimate(Value.Estimate estimate) {
        double half = (estimate.high() - estimate.low()) / 2;
        if (!(half > 0)) {
            return Numbers.significant(estimate.mean(), 6) + (half == 0 ? " ± 0" : "");
        }
        double nearer = StrictMath.min(estimate.mean() - estimate.low(), estimate.high() - estimate.mean());
        double scale = nearer > half / 1000 ? nearer : half;
        if (StrictMath.abs(estimate.mean()) < TINY && half < TINY) {
            return Numbers.significant(estimate.mean(), 3) + " (" + Numbers.significant(estimate.low(), 3) + " to "
                    + Numbers.significant(estimate.high(), 3) + ")";
        }
        int decimals = (int) Math.clamp(1 - StrictMath.floor(StrictMath.log10(scale)), 0, 9);
        boolean isSymmetric = StrictMath.abs(estimate.low() + half - estimate.mean()) <= half / 100;
        return Numbers.grouped(estimate.mean(), decimals)
                + (isSymmetric
                        ? " ± " + Numbers.grouped(half, decimals)
                        : " (" + Numbers.grouped(estimate.low(), decimals) + " to "
                                + Numbers.grouped(estimate.high(), decimals) + ")");
    }

    private static String total(Value.Total total) {
        String parts = parts(total.parts());
        return total.value()
                .map(value -> withUnit(value) + (parts.isEmpty() ? "" : " (" + parts + ")"))
                .orElse(parts.isEmpty() ? "none" : parts);
    }

    /// A part named `OK-to-dead` behind `OK` is a share of it: `OK 12 (3 to dead)`, or nothing if it is 0.
    private static String parts(ImmutableMap<String, Value.Quantity> parts) {
        StringBuilder text = new StringBuilder();
        String whole = "";
        for (Map.Entry<String, Value.Quantity> part : Iterables.limit(parts.entrySet(), PARTS_MAX)) {
            String name = part.getKey();
            if (!whole.isEmpty() && name.startsWith(whole + "-to-")) {
                if (part.getValue().value() != 0) {
                    String share = name.substring(whole.length() + 1).replace('-', ' ');
                    text.append(" (")
                            .append(shown(part.getValue()))
                            .append(' ')
                            .append(share)
                            .append(')');
                }
            } else {
                text.append(text.isEmpty() ? "" : ", ")
                        .append(PlainText.escaped(name))
                        .append(' ')
                        .append(shown(part.getValue()));
                whole = name;
            }
        }
        int more = parts.size() - PARTS_MAX;
        return text + (more > 0 ? ", and " + more + " more in the JSON output" : "");
    }

    /// The machine-readable form: full precision without unit; empty if there is no value.
    static String exact(Value value) {
        if (value instanceof Value.Quantity number) {
            return Double.isNaN(number.value()) ? "" : Numbers.exact(number.value());
        } else if (value instanceof Value.Estimate estimate) {
            return Numbers.exact(estimate.mean());
        } else if (value instanceof Value.Time time) {
            return BigDecimal.valueOf(time.nanos(), NANO_DIGITS)
                    .stripTrailingZeros()
                    .toPlainString();
        } else if (value instanceof Value.Check check) {
            return Boolean.toString(check.isPassed());
        } else if (value instanceof Status status) {
            return status.toString();
        }
        return shown(value);
    }
}
