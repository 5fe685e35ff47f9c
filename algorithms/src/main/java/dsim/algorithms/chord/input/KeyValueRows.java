package dsim.algorithms.chord.input;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.reports.table.CleanTable;
import dsim.reports.table.Separator;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import dsim.reports.table.TableRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Brings a user's table into the form of a [CsvTable], if a single column contains the keys.
final class KeyValueRows {

    private static final String ADVICE = "begin with the line 'key,value', and write a comma after each key";

    /// A line such as `oak: tree`, `oak=tree` or `oak -> tree`.
    private static final Pattern TYPED_PAIR = Pattern.compile("[^\\t,;|\"]+?(?::\\s| (?:=|=>|->|→) )|\\w+=\\w");

    /// A separator as programs write it. It shows that the colon in `Alien: Covenant,2017` belongs to the key.
    private static final Pattern EXPORTED_SEPARATOR = Pattern.compile("[^:\\s][\\t,;|]\\S|\\w {2,}\\w");

    /// A tab between two cells, unlike a tab that indents a line, ends it, or pads another separator.
    private static final Pattern SEPARATING_TAB = Pattern.compile("[^\\s,;|] *\\t[ \\t]*[^\\s,;|]");

    private KeyValueRows() {}

    /// The clean table; empty if the text has only one column, or more than three of which none is named `key`.
    static Optional<CleanTable> clean(String text) {
        String lines = text.replaceAll("\r\n?", "\n");
        Separator separator = Stream.of(
                        Separator.TAB,
                        Separator.SEMICOLON,
                        Separator.COMMA,
                        Separator.BAR,
                        Separator.GAPS,
                        Separator.BLANKS)
                .filter(each -> TableRow.usualSize(sample(lines, each)) > 1)
                .max(Comparator.comparing((Separator each) -> header(sample(lines, each)) >= 0)
                        .thenComparing(each -> each == Separator.TAB
                                && SEPARATING_TAB.matcher(lines).find())
                        .thenComparing(each -> each != Separator.BLANKS)
                        .thenComparingInt(each -> TableRow.usualSize(sample(lines, each))))
                .orElse(Separator.COMMA);
        List<TableRow> sample = sample(lines, separator);
        if (header(sample) < 0 || separator == Separator.BLANKS || separator == Separator.GAPS) {
            refuseTypedPairs(lines);
        }
        boolean isSeparatorCertain = separator == Separator.TAB || lines.startsWith("\"");
        return isNarrow(sample) || namesKeys(sample)
                ? Optional.of(written(content(TableRows.of(lines, separator)), isSeparatorCertain))
                : Optional.empty();
    }

    /// The mark between such a key and its value would become a part of one of them.
    private static void refuseTypedPairs(String text) {
        List<String> lines = text.lines().toList();
        List<String> entries = lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        List<String> pairs = entries.stream()
                .filter(line -> TYPED_PAIR.matcher(line).lookingAt()
                        && !EXPORTED_SEPARATOR.matcher(line).find())
                .toList();
        if (2 * pairs.size() > entries.size()) {
            throw new TableException(
                    lines.indexOf(pairs.getFirst()) + 1,
                    "a colon, an equals sign or an arrow does not separate columns: " + ADVICE);
        }
    }

    private static boolean namesKeys(List<TableRow> rows) {
        int header = header(rows);
        return header >= 0
                && rows.get(header).width() >= Math.min(TableRow.usualSize(rows), CsvTable.FOURTH + 1)
                && rows.get(header).has(name -> Cells.key(name).matches("keys?"));
    }

    private static List<TableRow> sample(String text, Separator separator) {
        return content(TableRows.sample(text, separator));
    }

    /// The rows without comments and the rules and fences of Markdown. A row with a key and a value is never a comment.
    private static List<TableRow> content(Iterable<TableRow> rows) {
        return ImmutableList.copyOf(rows).stream()
                .filter(row -> row.count(cell -> cell.matches(":?---+:?")) < row.filled())
                .filter(row -> row.width() > 1 || !row.cell(0).matches("(#|```).*"))
                .toList();
    }

    /// The position of the row that names the columns, or -1. Only titles may stand above it, unless it names both
    /// columns.
    private static int header(List<TableRow> rows) {
        int first = Iterables.indexOf(rows, row -> row.filled() > 1);
        return first >= 0
                        && (rows.get(first).has(KeyValueRows::isKey)
                                || rows.get(first).has(KeyValueRows::isValue))
                ? first
                : Iterables.indexOf(rows, row -> row.has(KeyValueRows::isKey) && row.has(KeyValueRows::isValue));
    }

    private static boolean isKey(String name) {
        return Cells.key(name).matches("keys?|(player)?id");
    }

    private static boolean isValue(String name) {
        return Cells.key(name).matches("values?");
    }

    private static boolean isNarrow(List<TableRow> rows) {
        int header = header(rows);
        if (header >= 0
                && 2
                                * rows.stream()
                                        .filter(row -> row.filled() > CsvTable.FOURTH)
                                        .count()
                        < rows.size()) {
            return rows.get(header).filled() <= CsvTable.FOURTH;
        }
        return !rows.isEmpty()
                && rows.stream()
                        .allMatch(row -> row.cells().size() > 1 && row.cells().size() <= CsvTable.FOURTH);
    }

    /// The named columns, with the column of the keys first.
    private static List<Integer> columns(List<String> names) {
        Comparator<String> keysFirst = Comparator.comparing(
                        (String name) -> !Cells.key(name).matches("keys?"))
                .thenComparing(name -> !isKey(name))
                .thenComparing(KeyValueRows::isValue);
        return IntStream.range(0, names.size())
                .boxed()
                .filter(column -> !names.get(column).isEmpty())
                .sorted(Comparator.comparing(names::get, keysFirst))
                .toList();
    }

    /// If the first line has none of the usual names, it is stored like the other lines, so that no entry is lost.
    private static CleanTable written(List<TableRow> all, boolean isSeparatorCertain) {
        int header = header(all);
        List<String> names = header >= 0
                ? all.get(header).cells()
                : List.of("key", "value", "value")
                        .subList(0, all.getFirst().cells().size());
        List<TableRow> rows = all.stream()
                .skip(header + 1L)
                .filter(row -> !row.cells().equals(names))
                .toList();
        if (header < 0
                && !isSeparatorCertain
                && rows.stream().allMatch(row -> row.cell(0).matches(".+[;|].+"))) {
            throw new TableException(all.getFirst().line(), "the lines contain several kinds of separators: " + ADVICE);
        }
        List<Integer> columns = columns(names);
        int width = Collections.max(columns) + 1;
        StringBuilder csv = new StringBuilder(line(KeyedRows.distinct(Lists.transform(columns, names::get))));
        Set<String> keys = new HashSet<>();
        for (TableRow row : rows) {
            if (row.width() > width || row.cells().size() < width) {
                throw new TableException(
                        row.line(),
                        Numbers.counted(row.cells().size(), "column") + ", not " + width
                                + ": give each row a key and a value, and put quotes around a cell that contains the separator");
            } else if (row.cell(columns.getFirst()).isEmpty()) {
                throw new TableException(row.line(), "the key is missing");
            }
            keys.add(row.cell(columns.getFirst()));
            csv.append(line(Lists.transform(columns, row::cell)));
        }
        return new CleanTable(
                csv.toString(),
                Numbers.counted(rows.size(), "row") + " with " + Numbers.counted(keys.size(), "key") + " in column "
                        + (columns.getFirst() + 1)
                        + (header < 0
                                ? "; the first line is stored too, because it names no column 'key' or 'value'"
                                : "")
                        + (header > 0 ? "; " + Numbers.counted(header, "line") + " above the table skipped" : ""));
    }

    /// A [CsvTable] appends the fourth cell to the key, so a wide row gets an empty cell there.
    private static String line(List<String> cells) {
        List<String> all = new ArrayList<>(cells);
        if (all.size() > CsvTable.FOURTH) {
            all.add(CsvTable.FOURTH, "");
        }
        return KeyedRows.line(all);
    }
}
