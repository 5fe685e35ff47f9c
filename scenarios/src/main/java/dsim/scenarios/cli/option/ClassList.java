package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Lists;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table with a row for each student: the name of the folder, and then any cells of the form {@code PATH=VALUE}. Cells before
 * these, and rows without any, are for the teacher.
 *
 * @param values the overrides of each student
 */
public record ClassList(ImmutableListMultimap<String, String> values) {

    public static final ClassList NONE = new ClassList(ImmutableListMultimap.of());

    private static final int MEBIBYTES = 16;
    private static final Pattern VALUE = Pattern.compile("[a-z][\\w.\\[\\]-]*=");

    /**
     * Reads a file.
     *
     * @throws UsageException if a cell after a value is none, since it may be the rest of that
     */
    public static ClassList read(Console console, String file) {
        try {
            return parse(new InputFile(console, file, MEBIBYTES, "expected a class list").text());
        } catch (TableException e) {
            throw new UsageException("'" + file + "', " + e.getMessage());
        }
    }

    /** The separator is the one before the first value. Unlike in other tables, {@code %} and {@code #} within a row are text. */
    static ClassList parse(String text) {
        Matcher first = Pattern.compile("(?m)^(?!#).*?([,;\t])[ \"]*" + VALUE).matcher(text);
        CsvReader.CsvReaderBuilder reader = CsvReader.builder()
                .fieldSeparator(first.find() ? first.group(1).charAt(0) : ',')
                .commentStrategy(CommentStrategy.SKIP)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
        ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
        int line = 0;
        try {
            for (CsvRecord row : reader.ofCsvRecord(text)) {
                line = (int) row.getStartingLineNumber();
                values.putAll(row.getField(0).strip(), valuesIn(Lists.transform(row.getFields(), String::strip), line));
            }
        } catch (CsvParseException e) {
            throw new TableException(line + 1, "a cell that begins with a quote has to end with one");
        }
        return new ClassList(values.build());
    }

    private static List<String> valuesIn(List<String> row, int line) {
        List<String> cells = row.stream()
                .dropWhile(cell -> !cell.contains("="))
                .filter(cell -> !cell.isEmpty())
                .toList();
        if (row.get(0).contains("=")) {
            throw new TableException(line, "expected the student's folder, a comma, and then PATH=VALUE");
        }
        for (String cell : cells) {
            if (!VALUE.matcher(cell).lookingAt()) {
                throw new TableException(
                        line,
                        Cells.shown(cell) + " is no PATH=VALUE; a value with a comma needs quotes around its cell");
            }
        }
        return cells;
    }
}
