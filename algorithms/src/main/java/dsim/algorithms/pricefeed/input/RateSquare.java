package dsim.algorithms.pricefeed.input;

import com.google.common.collect.Iterables;
import dsim.reports.table.Cells;
import dsim.reports.table.Comments;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The matrix of cross rates in exercises on the Bellman-Ford algorithm, as in Sedgewick and Wayne's _Algorithms_. The
/// first line has the number of currencies, and the columns are in the order of the rows.
final class RateSquare {

    private static final Pattern BEGINNING =
            Pattern.compile("\\s*+([0-9]{1,5})[,; \\t]*+\\R\\s*+[A-Z]{3}([,;]|[ \\t])\\s*+[0-9]");

    /// A rate within 1 % of 1. Only such a diagonal shows that the columns are in the order of the rows.
    private static final String ABOUT_ONE = "1([.,]0?)?|(1[.,]00|0[.,]99)[0-9]*";

    private RateSquare() {}

    /// Replaces the count above such a matrix by the names of its columns. Any other text is returned as it is.
    ///
    /// @throws TableException if the matrix is not square, or its diagonal is not about 1
    static String withHeader(String text) {
        String plain = Comments.removed(text);
        Matcher beginning = BEGINNING.matcher(plain);
        if (!beginning.lookingAt()) {
            return text;
        }
        int size = Integer.parseInt(beginning.group(1));
        String separator = beginning.group(2).isBlank() ? " " : beginning.group(2);
        List<String> lines = new ArrayList<>(plain.lines().toList());
        int[] filled = IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank())
                .toArray();
        if (filled.length != size + 1) {
            throw new TableException(
                    filled[0] + 1, size + " currencies are declared, but " + (filled.length - 1) + " rows follow");
        }
        StringBuilder header = new StringBuilder("from");
        for (int row = 1; row <= size; row++) {
            String[] cells = lines.get(filled[row])
                    .strip()
                    .split(separator.isBlank() ? "\\s++" : "\\s*" + separator + "\\s*", -1);
            if (cells.length != size + 1 || !CurrencyNames.isAnyCode(cells[0])) {
                throw new TableException(filled[row] + 1, "expected a currency such as USD, and " + size + " rates");
            } else if (!cells[row].matches(ABOUT_ONE) && !Cells.isMissing(cells[row])) {
                throw new TableException(
                        filled[row] + 1,
                        "expected 1 as the rate of " + cells[0] + " in itself, found " + Cells.shown(cells[row])
                                + ": replace the count by the currencies of the columns");
            }
            header.append(separator).append(cells[0]);
            lines.set(filled[row], String.join(separator, cells));
        }
        lines.set(filled[0], header.toString());
        return String.join("\n", lines);
    }

    /// Refuses a matrix that names its currencies only in its header, because its rows would be read as moments in
    /// time. Such a table is square, has no times, and has a 1 in each row and in each column.
    static void refuseUnnamedRows(DelimitedTable table) {
        List<Integer> rates = table.columns(
                column -> CurrencyNames.isAnyCode(table.name(column)) && !CurrencyNames.isPair(table.name(column)));
        List<TableRow> rows = table.sample();
        boolean mayBeMatrix = rates.size() > 1
                && (rates.getFirst() == 0 || table.isIndex(0))
                && table.columnsNamed(QuoteCells.TIME + "|date|day").isEmpty()
                && rows.stream().noneMatch(row -> row.has(CurrencyNames::isAnyCode))
                && rows.stream().allMatch(row -> rates.stream().map(row::cell).anyMatch(RateSquare::mayBeDiagonal))
                && rates.stream()
                        .limit(rows.size()) // the sample may end before a large matrix does
                        .allMatch(column -> rows.stream().anyMatch(row -> mayBeDiagonal(row.cell(column))));
        if (mayBeMatrix && Iterables.size(table.raggedRows()) == rates.size()) {
            throw table.mistake(
                    rows.getFirst(),
                    0,
                    "the table looks like a matrix of cross rates, but its rows have no names: add a first column"
                            + " 'from' with the currency of each row, such as " + table.name(rates.getFirst()));
        }
    }

    private static boolean mayBeDiagonal(String cell) {
        return cell.matches("(" + ABOUT_ONE + ")([eE][-+]?0+)?|0([.,]0*)?") || Cells.isMissing(cell);
    }
}
