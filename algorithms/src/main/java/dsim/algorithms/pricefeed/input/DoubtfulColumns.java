package dsim.algorithms.pricefeed.input;

import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.List;

/// Refuses a table of rates whose quotes would be wrong if a column has another meaning than dsim assumes.
final class DoubtfulColumns {

    private static final String COSTS =
            ".*(fee(?!d)|commission|cost|charge|markup|margin|slippage|geb(\u00fc|ue)hr|provision).*|tax(es|rate)?";

    private DoubtfulColumns() {}

    /// Refuses a column that changes what an exchange pays. It may be a share, a percentage or an amount, so it cannot
    /// be applied.
    ///
    /// @param hasBothSides whether the prices are bids and asks, which include the spread
    static void refuseCosts(DelimitedTable table, List<Integer> used, boolean hasBothSides) {
        for (int column : table.columnsNamed(COSTS + (hasBothSides ? "" : "|.*spread.*"))) {
            for (TableRow row : used.contains(column) ? List.<TableRow>of() : table.rows()) {
                if (row.cell(column).matches(".*[1-9].*")) {
                    throw table.mistake(
                            row,
                            column,
                            Cells.shown(table.name(column))
                                    + " changes what an exchange pays: include it in columns named bid and ask, and"
                                    + " remove it. For the same fee in all rows, set the detector's parameter fee");
                }
            }
        }
    }

    /// Refuses a column of times whose numbers may be dates, or may count from the beginning of each row's day.
    ///
    /// @param time a column that would be read as numbers
    static void refuseTimes(DelimitedTable table, int time, boolean hasUnit, List<Integer> dates) {
        List<TableRow> rows = table.sample();
        if (rows.isEmpty() || rows.stream().allMatch(row -> QuoteCells.isUnixTime(row.cell(time)))) {
            return;
        }
        if (!hasUnit && rows.stream().allMatch(row -> NumericDates.mayBeDate(row.cell(time)))) {
            throw mistake(
                    table,
                    time,
                    " may be seconds or a date: name the column 'seconds' or 'date'"
                            + (table.hasHeader() ? "" : " in a first line such as date,base,quote,price"));
        }
        for (int date : dates) {
            if (NumericDates.isNamed(table, date)
                    && TableRow.distinct(rows, date).size() > 1) {
                throw mistake(
                        table,
                        time,
                        " may count from the day in " + Cells.shown(table.name(date))
                                + ": write it as a time of day such as 09:00:00, or remove one of the columns");
            }
        }
    }

    private static TableException mistake(DelimitedTable table, int column, String reason) {
        TableRow first = table.sample().getFirst();
        return table.mistake(first, column, Cells.shown(first.cell(column)) + reason);
    }
}
