package dsim.algorithms.chord.input;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Numbers;
import dsim.reports.table.CleanTable;
import dsim.reports.table.Separator;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import dsim.reports.table.TableRows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The rows of a CSV file (RFC 4180) by their keys. With four or more columns, the key is the first cell followed
/// directly by the fourth, as the course prescribes. With two or three columns, it is the first cell. Of rows with the
/// same key the last one counts.
///
/// @param text the file, so that two tables are equal if they say the same
/// @param rows the other columns of each row by their names, by key
public record CsvTable(String text, ImmutableMap<String, ImmutableMap<String, String>> rows) {

    private static final int FIRST = 0;
    static final int FOURTH = 3;
    static final String TOO_NARROW = "expected columns for a key and a value: begin with the line 'key,value'";

    /// Converts a user's table to the text that [#parse] reads.
    ///
    /// @throws IllegalArgumentException with the line if a row is not well formed
    public static CleanTable clean(String text) {
        CleanTable table = KeyValueRows.clean(text).orElseGet(() -> KeyedRows.clean(text));
        if (parse(table.text()).rows().isEmpty()) {
            throw new TableException(1, "there is no row to store below the names of the columns");
        }
        return table;
    }

    /// Reads a table with a line of column names.
    ///
    /// @throws IllegalArgumentException with the line if a row is not well formed
    public static CsvTable parse(String text) {
        return new CsvTable(text, rows(ImmutableList.copyOf(TableRows.verbatim(text, Separator.COMMA))));
    }

    private static ImmutableMap<String, ImmutableMap<String, String>> rows(List<TableRow> lines) {
        if (lines.isEmpty() || lines.getFirst().cells().size() < 2) {
            throw new TableException(1, TOO_NARROW);
        }
        ImmutableList<String> names = lines.getFirst().cells();
        Map<String, ImmutableMap<String, String>> rows = new LinkedHashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            List<String> cells = lines.get(i).cells();
            if (cells.size() != names.size()) {
                throw new TableException(
                        lines.get(i).line(), Numbers.counted(cells.size(), "column") + ", not " + names.size());
            }
            Map<String, String> others = new LinkedHashMap<>();
            for (int column = 0; column < cells.size(); column++) {
                if (column != FIRST && column != FOURTH) {
                    others.put(names.get(column), cells.get(column));
                }
            }
            rows.put(cells.get(FIRST) + lines.get(i).cell(FOURTH), ImmutableMap.copyOf(others));
        }
        return ImmutableMap.copyOf(rows);
    }

    /// How many rows there are; the text may be long.
    @Override
    public String toString() {
        return rows.size() + " rows";
    }
}
