package dsim.algorithms.pricefeed.input;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.reports.table.CleanTable;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Quotes from a file, one per row: `time,base,quote,price`, or `base,quote,price` if all are quoted at the same time.
/// The time is in seconds, or has a unit (`250ms`). Rows arrive in the order of the file: a row with an earlier time
/// than one before it arrives late, together with that row. `#` begins a comment; a heading is skipped.
///
/// @param rows in the order of their arrival; at least one
public record QuoteScript(ImmutableList<Row> rows) {

    public static final int MOST = 1_000_000;

    /// Times of nine or more digits in seconds, from March 1973 on, are Unix times.
    private static final long UNIX_MICROS_MIN = 100_000_000_000_000L;

    /// One row. Both times are relative to the same origin.
    ///
    /// @param arrivesMicros the time of arrival
    /// @param quote with its timestamp
    public record Row(long arrivesMicros, Quote quote) {}

    public QuoteScript {
        if (rows.isEmpty()) {
            throw new IllegalArgumentException("the file contains no quotes; a row is " + QuoteTable.COLUMNS);
        }
    }

    /// The time from the arrival of the first row to the arrival of the last row.
    public Duration length() {
        return Duration.of(rows.getLast().arrivesMicros() - rows.getFirst().arrivesMicros(), ChronoUnit.MICROS);
    }

    /// The script in the order of its Unix times, since tables list the newest quote first, or one market after
    /// another. Other times keep their order, and so does the log of a feed with late quotes.
    public QuoteScript sortedByUnixTimes() {
        if (!needsSorting()) {
            return this;
        }
        return new QuoteScript(rows.stream()
                .map(row -> new Row(row.quote().micros(), row.quote()))
                .sorted(Comparator.comparingLong(Row::arrivesMicros))
                .collect(ImmutableList.toImmutableList()));
    }

    /// Whether [#sortedByUnixTimes] changes the order.
    boolean needsSorting() {
        return hasUnixTimes()
                && !hasLateQuotes()
                && rows.stream()
                        .anyMatch(row -> row.arrivesMicros() != row.quote().micros());
    }

    boolean hasUnixTimes() {
        return rows.stream().allMatch(row -> row.quote().micros() >= UNIX_MICROS_MIN);
    }

    /// Whether the times within markets go both forward and back.
    private boolean hasLateQuotes() {
        Map<List<Currency>, Long> previous = new HashMap<>();
        boolean goesForward = false;
        boolean goesBack = false;
        for (Row row : rows) {
            Quote quote = row.quote();
            Long before = previous.put(List.of(quote.base(), quote.in()), quote.micros());
            if (before != null) {
                goesForward |= quote.micros() > before;
                goesBack |= quote.micros() < before;
            }
        }
        return goesForward && goesBack;
    }

    /// Parses a script in a scenario or recording. There, every `#` begins a comment, and the usual heading is skipped.
    ///
    /// @throws IllegalArgumentException with line, column and the expected syntax
    public static QuoteScript parse(String text) {
        return QuoteRows.read(
                        text.replaceAll("#.*", "")
                                .replaceAll("(?im)^ *+(time *+, *+)?base *+, *+quote *+, *+price *+$", ""),
                        false)
                .script();
    }

    /// Converts a user's table to the text that [#parse] reads. Rows with Unix times keep their order, so that the text
    /// equals the text in earlier records of the same table.
    ///
    /// @throws IllegalArgumentException with line, column and the expected syntax
    public static CleanTable clean(String text) {
        QuoteTable table = QuoteTable.read(text);
        return new CleanTable(
                table.script().rows().stream()
                        .map(Row::quote)
                        .map(quote ->
                                quote.micros() + "us," + quote.base() + "," + quote.in() + "," + quote.price() + "\n")
                        .collect(Collectors.joining()),
                table.summary(),
                table.isPlain());
    }
}
