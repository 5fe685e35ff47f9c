package dsim.reports.table;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A row of a table.
///
/// @param line where it starts in the file, from 1
public record TableRow(int line, ImmutableList<String> cells) {

    /// A cell by its index from 0; empty if the row has no such cell.
    public String cell(int column) {
        return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    /// The number of cells up to the last one that is not empty.
    public int width() {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }

    /// The number of cells that are not empty.
    public int filled() {
        return count(cell -> !cell.isEmpty());
    }

    public int count(Predicate<String> test) {
        return (int) cells.stream().filter(test).count();
    }

    public boolean has(Predicate<String> test) {
        return cells.stream().anyMatch(test);
    }

    /// Whether the first cells of some rows count up from 0 or 1.
    public static boolean areNumbered(List<TableRow> rows) {
        int first = !rows.isEmpty() && rows.getFirst().cell(0).equals("0") ? 0 : 1;
        return IntStream.range(0, rows.size()).allMatch(i -> rows.get(i).cell(0).equals(Integer.toString(first + i)));
    }

    /// Whether the first cells of some rows are distinct whole numbers, as in a selection of numbered rows.
    public static boolean areIndexed(List<TableRow> rows) {
        return distinct(rows, 0).stream().filter(Cells::isDigits).count() == rows.size();
    }

    /// The different cells that some rows have in a column.
    public static ImmutableSet<String> distinct(List<TableRow> rows, int column) {
        return rows.stream().map(row -> row.cell(column)).collect(ImmutableSet.toImmutableSet());
    }

    /// The most frequent number of cells in a row. In a tie, the later row decides.
    public static int usualSize(List<TableRow> rows) {
        Map<Integer, Integer> counts = new TreeMap<>();
        int usual = 0;
        for (TableRow row : rows) {
            if (counts.merge(row.cells.size(), 1, Integer::sum) >= counts.getOrDefault(usual, 0)) {
                usual = row.cells.size();
            }
        }
        return usual;
    }
}
