package dsim.algorithms.pricefeed.input;

import static dsim.algorithms.pricefeed.input.CalendarTime.number;

import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A column of dates such as `1/15/2031` or `15-01-2031`. The first number above 12 shows where the day is.
final class SlashDates {

    private static final Pattern DATE = Pattern.compile("([0-9]{1,2})([-/])([0-9]{1,2})\\2([0-9]{4})");
    private static final int MONTHS = 12;

    private final DelimitedTable table;
    private final int column;

    /// Whether the day comes before the month; empty if no date of the column shows the order.
    private final Optional<Boolean> isDayFirst;

    SlashDates(DelimitedTable table, int column) {
        this.table = table;
        this.column = column;
        isDayFirst = order(table, column);
    }

    static boolean matches(String cell) {
        return DATE.matcher(cell).lookingAt();
    }

    private static Optional<Boolean> order(DelimitedTable table, int column) {
        for (TableRow row : table.rows()) {
            Matcher date = DATE.matcher(row.cell(column));
            if (date.lookingAt() && Math.max(number(date, 1), number(date, 3)) > MONTHS) {
                return Optional.of(number(date, 1) > MONTHS);
            }
        }
        return Optional.empty();
    }

    /// The cell of a row with the year first, as [CalendarTime] reads it.
    String yearFirst(TableRow row) {
        String cell = row.cell(column);
        Matcher date = DATE.matcher(cell);
        if (!date.lookingAt()) {
            return cell;
        } else if (isDayFirst.isEmpty() && number(date, 1) != number(date, 3)) {
            throw table.mistake(
                    row,
                    column,
                    Cells.shown(cell) + " may begin with the day or the month, and no other date decides: write"
                            + " the dates with the year first, such as 2031-03-04");
        }
        int day = isDayFirst.orElse(true) ? 1 : 3;
        int month = day == 1 ? 3 : 1;
        if (number(date, month) > MONTHS) {
            throw table.mistake(
                    row,
                    column,
                    "expected the " + (day == 1 ? "day" : "month") + " first, as in the other dates, found "
                            + Cells.shown(cell));
        }
        return date.group(4) + "-" + date.group(month) + "-" + date.group(day) + cell.substring(date.end());
    }
}
