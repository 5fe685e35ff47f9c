package dsim.reports.table;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Distinguishes rows such as `Total` and `Max` from data, in which the same words may be names.
///
/// In a column of ordinary words, such as a table of word counts, "sum" and "mean" count as totals only in the last
/// rows.
final class Totals {

    private static final Pattern SURE = Pattern.compile("(Totals?|TOTALS?|(?i:(grand |sub)totals?)):?");
    private static final Pattern USUAL =
            Pattern.compile(SURE + "|(?i:totals?|sum|summe|gesamt|mean|average|avg|mittelwert):?");
    private static final Pattern ANY =
            Pattern.compile(USUAL + "|(?i:median|min|minimum|max|maximum|count|std|stdev|sd):?");

    /// The first rows that have no such label.
    private final List<TableRow> others;

    /// The line at which the totals at the end of the table begin.
    private final Supplier<Integer> start;

    Totals(List<TableRow> sample, Iterable<TableRow> rows) {
        others = sample.stream().filter(row -> !hasLabel(row, ANY)).toList();
        start = Suppliers.memoize(() -> start(rows));
    }

    /// Among numbers, each such word labels a total. Among names, most of them do so only at the end.
    boolean contains(TableRow row) {
        return hasLabel(row, ANY)
                && (hasLabel(row, SURE) || isAmongNumbers(labelColumn(row)) || row.line() >= start.get());
    }

    private static int start(Iterable<TableRow> rows) {
        int start = Integer.MAX_VALUE;
        for (TableRow row : rows) {
            if (!hasLabel(row, ANY)) {
                start = Integer.MAX_VALUE;
            } else if (hasLabel(row, USUAL)) {
                start = Math.min(start, row.line());
            }
        }
        return start;
    }

    private boolean isAmongNumbers(int column) {
        return 2
                        * others.stream()
                                .filter(row -> Cells.isNumber(row.cell(column)))
                                .count()
                > others.size();
    }

    private static boolean hasLabel(TableRow row, Pattern labels) {
        String label = row.cell(labelColumn(row));
        return row.cells().size() > 1
                && !Cells.hasDigit(label)
                && labels.matcher(label).matches()
                && row.count(cell -> !Cells.hasDigit(cell) && !Cells.isMissing(cell)) == 1;
    }

    private static int labelColumn(TableRow row) {
        return Iterables.indexOf(row.cells(), cell -> !cell.isEmpty());
    }
}
