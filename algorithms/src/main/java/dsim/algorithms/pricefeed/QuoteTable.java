package dsim.algorithms.pricefeed;

/**
 * The quotes in a user's table, which has a row for each quote or a column for each currency.
 *
 * @param originMicros the time from which a report counts: the first date, or 0 if times are numbers
 * @param summary what was read and what was left out
 * @param isPlain whether nothing was left out or assumed, so that the summary is no reason for a warning
 */
public record QuoteTable(QuoteScript script, long originMicros, String summary, boolean isPlain) {

    static final String COLUMNS = "time,base,quote,price";

    /**
     * Reads a table.
     *
     * @throws IllegalArgumentException with line, column and the expected syntax
     */
    public static QuoteTable read(String text) {
        if (text.stripLeading().startsWith("<?xml") || text.stripLeading().startsWith("{")) {
            throw new IllegalArgumentException(
                    "XML and JSON are not supported: save the rates as CSV with the columns " + COLUMNS);
        }
        return CurrencyColumns.read(RateSquare.withHeader(text)).orElseGet(() -> QuoteRows.read(text, true));
    }
}
