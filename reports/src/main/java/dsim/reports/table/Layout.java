package dsim.reports.table;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The beginning of a table as it appears with one separator.
///
/// @param titles the number of rows above the data that are not the header
/// @param body the first rows below them
record Layout(Separator separator, int titles, Optional<TableRow> header, ImmutableList<TableRow> body) {

    private static final int TITLES_MAX = 30;
    private static final Pattern DAMAGED_NUMBER =
            Pattern.compile("[-+~<>]?(?:[0-9\\uff10-\\uff19]\\S*|(?i:inf|infinity))");
    private static final Pattern UNIT = Pattern.compile("|[-%$\u20ac\u00a3]|[(\\[][^0-9]{1,12}[)\\]]");

    static Layout of(String text, Separator separator, TableKind kind) {
        ImmutableList<TableRow> rows = TableRows.sample(text, separator);
        int start = dataStart(rows, kind);
        ImmutableList<TableRow> data = rows.subList(start, rows.size());
        int size = TableRow.usualSize(data);
        int width = data.stream()
                .filter(row -> row.cells().size() == size)
                .mapToInt(TableRow::width)
                .max()
                .orElse(1);
        Optional<TableRow> header = rows.subList(0, start).stream()
                .max(Comparator.comparingInt(
                                (TableRow row) -> Math.min(2, kind.namesIn(row)) - Math.abs(row.width() - width))
                        .thenComparingInt(TableRow::filled)
                        .thenComparingInt(row -> row.has(Cells::hasDigit) ? 0 : 1)
                        .thenComparingInt(TableRow::line));
        if (header.isEmpty()) {
            return new Layout(separator, 0, header, rows);
        }
        TableRow names = header.get();
        int index = rows.indexOf(names);
        ImmutableList<TableRow> below = rows.subList(index + 1, rows.size());
        if (names.has(cell -> DAMAGED_NUMBER.matcher(cell).matches())
                && kind.namesIn(names) == 0
                && !isPandasHeader(names)
                && names.width() == width) {
            return new Layout(separator, index, Optional.empty(), rows.subList(index, rows.size()));
        } else if (names.cells().size() == width - 1 && haveRowNames(text, separator, names, data, kind)) {
            ImmutableList<String> shifted = ImmutableList.copyOf(Iterables.concat(List.of(""), names.cells()));
            return new Layout(separator, index, Optional.of(new TableRow(names.line(), shifted)), below);
        }
        boolean isTitle = separator == Separator.BLANKS ? names.width() != width : names.width() == 1 && width > 1;
        if (isTitle) {
            return new Layout(separator, start, Optional.empty(), data);
        }
        return !below.isEmpty() && areUnits(below.getFirst())
                ? new Layout(
                        separator,
                        index + 1,
                        Optional.of(withUnits(names, below.getFirst())),
                        below.subList(1, below.size()))
                : new Layout(separator, index, header, below);
    }

    /// Whether the cell that the header lacks is an index. R quotes it, as it does the names.
    private static boolean haveRowNames(
            String text, Separator separator, TableRow names, List<TableRow> data, TableKind kind) {
        if (separator != Separator.COMMA && TableRow.areNumbered(data)) {
            return true;
        } else if (!TableRow.areIndexed(data)) {
            return false;
        }
        List<String> lines = text.lines().limit(data.getFirst().line()).toList();
        String first = lines.getLast();
        boolean isQuotedByR = lines.get(names.line() - 1).startsWith("\"")
                && first.startsWith("\"")
                && (names.width() > 1 || !first.endsWith("\""));
        return isQuotedByR
                || (separator != Separator.COMMA && names.width() > 1 && kind.namesIn(names) == names.width());
    }

    private static boolean areUnits(TableRow row) {
        Predicate<String> isTime = cell -> cell.matches("[(\\[]?\\p{L}{1,2}[)\\]]?")
                && TimeUnits.ofColumn(cell).isPresent();
        return (row.cells().size() > 1 || row.has(isTime))
                && !row.has(isTime.or(UNIT.asMatchPredicate()).negate());
    }

    private static TableRow withUnits(TableRow names, TableRow units) {
        return new TableRow(
                names.line(),
                IntStream.range(0, names.cells().size())
                        .mapToObj(i -> withUnit(names.cell(i), units.cell(i)))
                        .collect(ImmutableList.toImmutableList()));
    }

    private static String withUnit(String name, String unitCell) {
        if (TimeUnits.ofColumn(name).isPresent()) {
            return name;
        }
        return name
                + TimeUnits.ofColumn(unitCell).map(unit -> " (" + unit + ")").orElse("");
    }

    /// The index of the first row of data. Details such as `Rows,10` above a header are not data.
    private static int dataStart(List<TableRow> rows, TableKind kind) {
        List<TableRow> data = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < Math.min(TITLES_MAX, rows.size()); i++) {
            TableRow row = rows.get(i);
            boolean isLast = i + 1 == rows.size();
            boolean isNamed = !isLast && kind.namesIn(row) > kind.namesIn(rows.get(i + 1));
            boolean isData = kind.isData().test(row) || row.has(cell -> !cell.isEmpty() && Cells.isMissing(cell));
            if (isData && !(isNamed && (i == 0 || !row.has(Cells::isNumber))) && !(i == 0 && isPandasHeader(row))) {
                data.add(row);
            } else if (data.isEmpty()) {
                start = i + 1;
            } else if (!isLast && !row.has(Cells::hasDigit) && areDetails(data, row, rows.get(i + 1), isNamed)) {
                boolean isBelowHeader = rows.subList(0, start).stream()
                        .anyMatch(above -> above.filled() > 1 && kind.namesIn(above) >= Math.max(1, kind.namesIn(row)));
                if (isBelowHeader) {
                    break;
                }
                start = i + 1;
                data.clear();
            }
        }
        return start == rows.size() ? Math.min(1, start) : start;
    }

    private static boolean areDetails(List<TableRow> above, TableRow header, TableRow below, boolean isNamed) {
        return header.width() >= below.width()
                && above.stream()
                        .allMatch(row -> !Cells.isNumber(row.cell(0))
                                && (isNamed
                                        || row.width() != header.width()
                                        || row.cell(0).endsWith(":")));
    }

    /// Columns without names are numbered from 0 by pandas, after the index.
    private static boolean isPandasHeader(TableRow row) {
        return row.cell(0).isEmpty()
                && IntStream.range(1, row.width()).allMatch(i -> row.cell(i).equals(Integer.toString(i - 1)));
    }

    int size() {
        return TableRow.usualSize(body);
    }

    /// Whether the header names several columns, and the rows have them.
    boolean hasNamedColumns() {
        return size() > 1
                && body.getFirst().cells().size() > 1
                && header.filter(names -> names.width() > 1 && names.width() <= size())
                        .isPresent();
    }
}
