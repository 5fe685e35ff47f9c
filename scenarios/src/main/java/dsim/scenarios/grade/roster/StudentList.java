package dsim.scenarios.grade.roster;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.random.Seed;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.SeriesHeader;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table with a seed in each row, such as a class with its student numbers.
///
/// @param names the other cells of each row, by seed
/// @param summary what was read and what was left out
public record StudentList(ImmutableMap<Seed, String> names, String summary) {

    private static final int MEBIBYTES = 16;
    private static final String PREFIX = "su:";
    private static final String NUMBERS = "su(id)?|student(id|number|no|nr)|matri[ck].*";
    private static final TableKind KIND =
            new TableKind(row -> row.has(cell -> seed(cell).isPresent()), "seeds?|name|number|id|" + NUMBERS);

    /// Brackets, and what makes a spreadsheet keep a number as text.
    private static final CharMatcher WRAPPING = CharMatcher.anyOf("()='\"");

    /// Running numbers, years and marks are shorter than student numbers.
    private static final int DIGITS_MIN = 5;

    /// Reads a file.
    ///
    /// @param column the name or number of the column with the seeds
    /// @throws UsageException if a row has no seed or repeats one, or if several columns may be meant
    public static StudentList read(Workspace workspace, String file, Optional<String> column) {
        try {
            return parse(
                    new InputFile(workspace, file, MEBIBYTES, "expected a file with a seed in each line").text(),
                    column);
        } catch (TableException e) {
            throw new UsageException("'" + file + "', " + e.getMessage());
        }
    }

    public static StudentList parse(String text, Optional<String> given) {
        DelimitedTable table = DelimitedTable.read(
                SeriesHeader.named(text, lines -> lines.stream().allMatch(StudentList::isLong)),
                KIND,
                new TableOptions(given.isPresent(), Optional.empty()));
        if (given.isEmpty() && isOneLineOfSeeds(table)) {
            return parse(String.join("\n", table.sample().getFirst().cells()), given);
        }
        boolean isOnePerRow = table.sample().stream().allMatch(row -> seeds(row).size() == 1);
        boolean hasUnnamedCells = table.sample().stream()
                .anyMatch(row -> table.name(row.width() - 1).isEmpty());
        Optional<Gradebook> book = Gradebook.of(table);
        Predicate<TableRow> isStudent =
                row -> book.map(known -> known.isStudent(row)).orElse(true);
        Optional<Integer> column = given.map(table::column)
                .or(() -> book.map(known -> column(table, known)))
                .or(() -> isOnePerRow && hasUnnamedCells ? Optional.empty() : column(table));
        Map<Seed, String> names = new LinkedHashMap<>();
        for (TableRow row : Iterables.filter(column.isEmpty() ? table.raggedRows() : table.rows(), isStudent::test)) {
            List<String> found = column.map(index -> List.of(row.cell(index))).orElseGet(() -> seeds(row));
            Seed seed = seed(found.size() == 1 ? found.getFirst() : "")
                    .orElseThrow(() -> new TableException(
                            row.line(),
                            "missing seed, such as su:1234567"
                                    + column.map(index -> ": found " + Cells.shown(row.cell(index)))
                                            .orElse("")));
            String name = row.cells().stream()
                    .filter(cell -> !cell.isEmpty() && seed(cell).isEmpty())
                    .limit(2)
                    .collect(Collectors.joining(" "));
            if (names.putIfAbsent(seed, name) != null) {
                throw new TableException(row.line(), seed.text() + " is a duplicate of an earlier line");
            }
        }
        if (names.isEmpty()) {
            throw new TableException(1, "the file contains no seeds such as su:1234567");
        }
        return new StudentList(
                ImmutableMap.copyOf(names), table.summary(column.stream().toList(), names.size()));
    }

    private static boolean isOneLineOfSeeds(DelimitedTable table) {
        return !table.hasHeader()
                && Iterables.size(table.raggedRows()) == 1
                && table.sample().stream()
                        .anyMatch(row -> row.filled() > 1 && seeds(row).size() == row.filled());
    }

    /// Long numbers, such as phone numbers, and beside them short ids that are no running numbers.
    private static List<Integer> longOrNamed(DelimitedTable table) {
        List<Integer> found = new ArrayList<>(table.columnsOf(StudentList::isLong));
        List<Integer> named = table.columnsNamed("id|number");
        if (!found.isEmpty() && Collections.disjoint(found, named)) {
            named.stream()
                    .filter(table.columnsOf(cell -> seed(cell).isPresent())::contains)
                    .filter(column -> !table.sample().getFirst().cell(column).matches("[01]"))
                    .forEach(found::add);
        }
        return found;
    }

    /// The first column for student numbers that has some.
    private static int column(DelimitedTable table, Gradebook book) {
        List<Integer> columns = book.numbers(table);
        return columns.stream()
                .filter(column -> table.sample().stream()
                        .filter(book::isStudent)
                        .anyMatch(row -> seed(row.cell(column)).isPresent()))
                .findFirst()
                .orElse(columns.getFirst());
    }

    /// The column that the first applicable rule selects.
    private static Optional<Integer> column(DelimitedTable table) {
        return Stream.of(
                        table.columnsOf(cell -> cell.startsWith(PREFIX)),
                        table.columnsNamed("seeds?"),
                        table.columnsNamed(NUMBERS),
                        longOrNamed(table),
                        table.columnsOf(cell -> cell.matches(
                                "[A-Za-z]{1,2}[0-9]{5,}|[0-9.,]+[eE]\\+[0-9]+")), // refused, not passed over
                        table.columnsOf(cell -> seed(cell).isPresent()))
                .filter(columns -> !columns.isEmpty())
                .findFirst()
                .map(columns -> table.only(columns, "the seeds", "choose with --column NAME|N"));
    }

    private static boolean isLong(String cell) {
        return seed(cell).filter(seed -> seed.text().length() >= DIGITS_MIN).isPresent();
    }

    private static List<String> seeds(TableRow row) {
        boolean hasPrefix = row.has(cell -> cell.startsWith(PREFIX));
        return row.cells().stream()
                .filter(cell -> hasPrefix ? cell.startsWith(PREFIX) : isLong(cell))
                .toList();
    }

    /// A seed, also as spreadsheets format whole numbers. A number that has lost digits to its exponent is none.
    private static Optional<Seed> seed(String cell) {
        String whole = Ascii.toLowerCase(WRAPPING.trimFrom(cell)).replaceFirst("^su: ", PREFIX);
        if (whole.matches("[0-9]\\.[0-9]{1,19}e\\+?[0-9]{1,2}") && new BigDecimal(whole).scale() == 0) {
            whole = new BigDecimal(whole).toPlainString();
        } else {
            whole = Cells.whole(whole);
        }
        try {
            return Optional.of(Seed.parse(whole));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// The seeds with their text.
    public ImmutableMap<Seed, String> seeds() {
        return Maps.toMap(names.keySet(), Seed::text);
    }
}
