package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// An α with its interval, as a reader understands `3.00 ± 0.04` or `2.61 (2.50 to 8.28)`.
record PrintedAlpha(double value, double low, double high, boolean hasMargin) {
    private static final Pattern ESTIMATE =
            Pattern.compile("(\\d+\\.\\d\\d) (?:± (\\d+\\.\\d\\d)|\\((\\d+\\.\\d\\d) to (\\d+\\.\\d\\d)\\))");

    /// The largest error of a number with two decimals.
    private static final double ROUNDING = 0.0051;

    /// Each α in a text that has an interval.
    static List<PrintedAlpha> in(String text) {
        return ESTIMATE.matcher(text.replaceAll("[\\s\\h]+", " "))
                .results()
                .map(PrintedAlpha::of)
                .toList();
    }

    private static PrintedAlpha of(MatchResult match) {
        double value = Double.parseDouble(match.group(1));
        if (match.group(2) == null) {
            return new PrintedAlpha(
                    value, Double.parseDouble(match.group(3)), Double.parseDouble(match.group(4)), false);
        }
        double margin = Double.parseDouble(match.group(2));
        return new PrintedAlpha(value, value - margin, value + margin, true);
    }

    /// Asserts that this is a field of a JSON row, with the ends of its interval.
    void assertIs(JsonNode row, String field) {
        double computed = row.required(field).asDouble();
        double computedLow = row.required(field + "Low").asDouble();
        double computedHigh = row.required(field + "High").asDouble();
        assertEquals(computed, value, ROUNDING, field);
        assertEquals(Math.abs(computedLow + computedHigh - 2 * computed) <= 0.01, hasMargin, field);
        // With ±, the value and the margin are both rounded, and the value may be half a digit off centre.
        double tolerance = hasMargin ? 3 * ROUNDING : ROUNDING;
        assertEquals(computedLow, low, tolerance, field);
        assertEquals(computedHigh, high, tolerance, field);
    }
}
