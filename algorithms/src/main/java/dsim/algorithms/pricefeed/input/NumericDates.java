package dsim.algorithms.pricefeed.input;

import dsim.reports.table.Cells;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.DelimitedTable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Dates that look like numbers, which differ from seconds only by the name of their column: `20240101`, and the day
/// numbers of spreadsheets, in which `45292.5` is the noon of that day.
final class NumericDates {

    private static final String NAMES = "(trade|value|rate|quote|effective)?(date|datum|day)(time|utc)?";
    private static final BigDecimal DAY_OF_1970 = BigDecimal.valueOf(25_569);
    private static final BigDecimal MILLIS_PER_DAY = BigDecimal.valueOf(86_400_000);

    private static final long MICROS_OF_2100 = 4_102_444_800_000_000L;

    private NumericDates() {}

    /// The columns with the name of a date whose numbers are too large for a count, and too small for seconds
    /// since 1970.
    static List<Integer> columns(DelimitedTable table) {
        return table.columnsOf(cell -> cell.matches("([0-9]{4,8}|[0-9]{2}[., ][0-9]{3})([.,][0-9]+)?")).stream()
                .filter(column -> isNamed(table, column))
                .toList();
    }

    /// Whether a column has the name of a date.
    static boolean isNamed(DelimitedTable table, int column) {
        return Cells.key(table.name(column)).matches(NAMES);
    }

    /// Whether a number would be a date from 1970 to 2099 in such a column.
    static boolean mayBeDate(String cell) {
        return Stream.of(DecimalMark.values())
                .flatMap(mark -> mark.plain(cell).flatMap(NumericDates::micros).stream())
                .anyMatch(micros -> micros >= 0 && micros < MICROS_OF_2100);
    }

    /// The microseconds since 1970; empty if the cell is no such date. Spreadsheets keep times to the millisecond.
    static Optional<Long> micros(String cell) {
        if (cell.matches("[0-9]{8}")) {
            return CalendarTime.micros(cell + " 00:00");
        }
        return Optional.of(cell.replace(',', '.'))
                .filter(days -> days.matches("[0-9]{5}(\\.[0-9]{1,30})?"))
                .map(days -> new BigDecimal(days).subtract(DAY_OF_1970).multiply(MILLIS_PER_DAY))
                .map(millis -> millis.setScale(0, RoundingMode.HALF_EVEN).longValue() * 1000);
    }
}
