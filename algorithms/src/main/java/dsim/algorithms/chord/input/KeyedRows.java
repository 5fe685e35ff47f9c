package dsim.algorithms.chord.input;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.reports.table.CleanTable;
import dsim.reports.table.Comments;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.Separator;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.reports.table.TableRows;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Brings a user's table into the form of a [CsvTable]. Cells are text: in a row with a key, none is a comment, a total
/// or a missing value.
final class KeyedRows {

    private static final TableKind KIND =
            new TableKind(row -> row.cells().size() > CsvTable.FOURTH, "(player)?id|year");

    private KeyedRows() {}

    static CleanTable clean(String text) {
        Separator separator = DelimitedTable.read(text, KIND, new TableOptions(true, Optional.empty()))
                .separator();
        String lines = separator == Separator.BLANKS ? text.replaceAll("\r\n?", "\n") : text;
        List<TableRow> all =
                ImmutableList.copyOf(Iterables.filter(TableRows.of(lines, separator), row -> !isComment(row)));
        int size = TableRow.usualSize(all);
        int width = all.stream()
                .filter(row -> row.cells().size() == size)
                .mapToInt(TableRow::width)
                .max()
                .orElse(0);
        int titles = titles(all, width, separator);
        TableRow first = all.get(titles);
        boolean hasHeader = !Cells.isNumber(first.cell(CsvTable.FOURTH));
        if (hasHeader && Cells.isDigits(first.cell(0))) {
            throw new TableException(
                    first.line(), "this may be a row or the header: begin with a line that names the columns");
        }
        List<TableRow> rows = hasHeader
                ? all.stream()
                        .skip(titles)
                        .filter(row -> !row.cells().equals(first.cells()) && !isTotal(row))
                        .toList()
                : all.stream()
                        .dropWhile(row -> !Cells.isNumber(row.cell(CsvTable.FOURTH)))
                        .toList();
        List<String> names = new ArrayList<>(hasHeader ? first.cells() : Collections.nCopies(size, ""));
        if (hasHeader
                && names.size() == width - 1
                && TableRow.areIndexed(rows)
                && (separator != Separator.COMMA || TableRow.areNumbered(rows))) {
            names.addFirst(""); // R's row names
        }
        List<Integer> columns = columns(names, rows, hasHeader);
        if (columns.size() <= CsvTable.FOURTH) {
            throw new TableException(first.line(), CsvTable.TOO_NARROW);
        }
        int fourth = columns.get(CsvTable.FOURTH);
        if (!isYear(names.get(fourth))
                && rows.stream().allMatch(row -> CharMatcher.inRange('0', '9').matchesNoneOf(row.cell(fourth)))) {
            throw new TableException(
                    first.line(),
                    "it is unclear which column contains the keys: name it 'key' in the first line."
                            + " Without that name, the fourth column must be a year, which is appended to the first");
        }
        return written(names, columns, rows, all.size() - rows.size());
    }

    /// The number of rows above the header, or above the data.
    private static int titles(List<TableRow> all, int width, Separator separator) {
        int full = Iterables.indexOf(
                all,
                row -> row.width() > CsvTable.FOURTH
                        && 3 * row.filled() > 2 * width
                        && (separator != Separator.BLANKS || row.width() <= width));
        if (full < 0) {
            throw new TableException(1, CsvTable.TOO_NARROW);
        }
        int named = Iterables.indexOf(
                all,
                row -> row.width() > CsvTable.FOURTH
                        && row.has(KeyedRows::isId)
                        && (row.has(KeyedRows::isYear)
                                || row.line() < all.get(full).line()));
        return named < 0 ? full : named;
    }

    private static CleanTable written(List<String> names, List<Integer> columns, List<TableRow> rows, int skipped) {
        List<String> header = distinct(Lists.transform(columns, names::get));
        StringBuilder csv = new StringBuilder(line(header));
        Set<String> keys = new LinkedHashSet<>();
        int incomplete = 0;
        for (TableRow row : rows) {
            List<String> cells = new ArrayList<>(Lists.transform(columns, row::cell));
            if (isYear(header.get(CsvTable.FOURTH))) {
                cells.set(CsvTable.FOURTH, Cells.whole(cells.get(CsvTable.FOURTH)));
            }
            if (row.width() > names.size() || row.cells().size() <= Collections.max(columns)) {
                throw new TableException(
                        row.line(), Numbers.counted(row.cells().size(), "column") + ", not " + names.size());
            }
            incomplete += Cells.isMissing(cells.getFirst()) || Cells.isMissing(cells.get(CsvTable.FOURTH)) ? 1 : 0;
            keys.add(cells.getFirst() + cells.get(CsvTable.FOURTH));
            csv.append(line(cells));
        }
        return new CleanTable(
                csv.toString(),
                "key " + Cells.shown(header.getFirst()) + " and " + Cells.shown(header.get(CsvTable.FOURTH))
                        + ": " + Numbers.counted(rows.size(), "row") + " with " + Numbers.counted(keys.size(), "key")
                        + ", "
                        + Numbers.counted(skipped, "line") + " of titles, names and totals"
                        + (incomplete == 0
                                ? ""
                                : "; a part of the key is missing in " + Numbers.counted(incomplete, "row")));
    }

    private static boolean isId(String name) {
        return Cells.key(name).matches("(player)?id");
    }

    private static boolean isYear(String name) {
        return Cells.key(name).equals("year");
    }

    private static boolean isTotal(TableRow row) {
        return Cells.key(row.cell(0)).matches("(grand)?total")
                && row.cell(CsvTable.FOURTH).isEmpty();
    }

    private static boolean isComment(TableRow row) {
        boolean isRule = row.filled() > 0 && row.count(cell -> cell.matches(":?---+:?")) == row.filled();
        return isRule
                || (row.width() <= CsvTable.FOURTH
                        && Comments.removed(row.cell(0)).isBlank()
                        && !row.cell(0).isEmpty());
    }

    /// The columns without an unnamed index and empty margins, with the key's columns as the first and the fourth.
    private static List<Integer> columns(List<String> names, List<TableRow> rows, boolean hasHeader) {
        List<Integer> columns =
                new ArrayList<>(IntStream.range(0, names.size()).boxed().toList());
        columns.removeIf(column -> names.get(column).isEmpty()
                && (column == 0 || column > CsvTable.FOURTH)
                && rows.stream()
                        .map(row -> row.cell(column))
                        .allMatch(cell -> cell.isEmpty() || (hasHeader && column == 0 && Cells.isDigits(cell))));
        int id = Iterables.indexOf(names, KeyedRows::isId);
        int year = Iterables.indexOf(names, KeyedRows::isYear);
        if (columns.size() > CsvTable.FOURTH
                && columns.indexOf(id) > 0
                && year >= 0
                && columns.indexOf(year) != CsvTable.FOURTH) {
            columns.removeAll(List.of(id, year));
            columns.addFirst(id);
            columns.add(CsvTable.FOURTH, year);
        }
        return columns;
    }

    /// Names under which no cell replaces another.
    static List<String> distinct(List<String> names) {
        Set<String> seen = new LinkedHashSet<>();
        List<String> distinct = new ArrayList<>();
        for (String name : names) {
            distinct.add(
                    !name.isEmpty() && seen.add(name) ? name : (name + " column " + (distinct.size() + 1)).strip());
        }
        return distinct;
    }

    static String line(List<String> cells) {
        StringWriter line = new StringWriter();
        CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .bufferSize(0)
                .build(line)
                .writeRecord(cells);
        return line.toString();
    }
}
