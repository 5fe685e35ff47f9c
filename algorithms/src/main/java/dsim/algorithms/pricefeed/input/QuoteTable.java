package dsim.algorithms.pricefeed.input;

import com.google.common.base.CharMatcher;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The quotes in a user's table, which has a row for each quote or a column for each currency.
///
/// @param script the quotes, which are not yet [sorted by Unix times][QuoteScript#sortedByUnixTimes]
/// @param originMicros the time from which a report counts: the first date or Unix time, or else 0
/// @param summary what was read and what was left out
/// @param isPlain whether nothing was left out or assumed, so that the summary is no reason for a warning
public record QuoteTable(QuoteScript script, long originMicros, String summary, boolean isPlain) {

    static final String COLUMNS = "time,base,quote,price";

    /// A whole cell that may be a currency or a pair in lower case. Mixed case does not count, because GBp, for
    /// example, means pence.
    private static final Pattern LOWER_CASE =
            Pattern.compile("(?<![^\\s,;|\"\\uFEFF])[a-z]{3}([-/_.:]?[a-z]{3})?(?![^\\s,;|\"])");

    /// Reads a table. Capitals tell currencies from other short words, so words in lower case count as currencies only
    /// if the table cannot be read otherwise.
    ///
    /// @throws IllegalArgumentException with line, column and the expected syntax
    public static QuoteTable read(String text) {
        if (text.stripLeading().startsWith("<?xml") || text.stripLeading().startsWith("{")) {
            throw new IllegalArgumentException(
                    "XML and JSON are not supported: save the rates as CSV with the columns " + COLUMNS);
        }
        try {
            return CurrencyColumns.read(RateSquare.withHeader(text)).orElseGet(() -> QuoteRows.read(text, true));
        } catch (IllegalArgumentException asWritten) {
            try {
                return CurrencyColumns.read(RateSquare.withHeader(withCapitals(text, _ -> true)))
                        .or(() -> QuoteRows.readIfCurrenciesAreClear(
                                withCapitals(text, CharMatcher.inRange('0', '9')::matchesNoneOf)))
                        .orElseThrow(() -> asWritten);
            } catch (IllegalArgumentException withCapitals) {
                // If both attempts find the same mistake, quote it as the user wrote it.
                throw String.valueOf(asWritten.getMessage()).equalsIgnoreCase(withCapitals.getMessage())
                        ? asWritten
                        : withCapitals;
            }
        }
    }

    private static String withCapitals(String text, Predicate<String> mayBeHeader) {
        return text.lines()
                .map(line -> lineWithCapitals(line, mayBeHeader.test(line)))
                .collect(Collectors.joining("\n"));
    }

    /// In a header, only a slash tells a pair from a name such as `symbol`.
    private static String lineWithCapitals(String line, boolean isHeader) {
        StringBuilder changed = new StringBuilder(line);
        Matcher cell = LOWER_CASE.matcher(line);
        while (cell.find()) {
            if (!isHeader || cell.group().contains("/")) {
                changed.replace(cell.start(), cell.end(), cell.group().toUpperCase(Locale.ROOT));
            }
        }
        return changed.toString();
    }
}
