package dsim.reports.table;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The kind of table that a reader expects: how it recognizes the rows of data and the names of the columns. Separator,
/// title and header are found by it.
///
/// @param isData whether a row looks like data
/// @param names the usual names of columns, as [Cells#key] gives them
/// @param advice how the user decides between two readings of a number
public record TableKind(Predicate<TableRow> isData, Pattern names, String advice) {

    /// A kind of table for which there is no option that names the decimal mark.
    public TableKind(Predicate<TableRow> isData, String names) {
        this(isData, Pattern.compile(names), "name the columns in a first line, and write numbers like 1234 or 1.2340");
    }

    int namesIn(TableRow row) {
        return row.count(
                cell -> !Cells.isDigits(cell) && names.matcher(Cells.key(cell)).matches());
    }
}
