package dsim.scenarios.cli.roster;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.InputFile;
import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table with a row for each student: the name of the folder, and any cells of the form {@code PATH=VALUE}. The name is in the
 * column {@code folder} or {@code student}, or else in the first. Other cells are for the teacher.
 *
 * @param values the overrides of each student
 */
public record ClassList(ImmutableListMultimap<String, String> values) {

    public static final ClassList NONE = new ClassList(ImmutableListMultimap.of());

    private static final int MEBIBYTES = 16;
    private static final Pattern FOLDER = Pattern.compile("(?i)folder|student");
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

    /** The separator is the one before the first value or name of a column. Unlike in other tables, {@code %} and {@code #} within a row are text. */
    static ClassList parse(String text) {
        Matcher first = Pattern.compile("(?mi)^(?!#).*?([,;\t])[ \"]*(?:folder|student|" + VALUE + ")")
                .matcher(text);
        CsvReader.CsvReaderBuilder reader = CsvReader.builder()
                .fieldSeparator(first.find() ? first.group(1).charAt(0) : ',')
                .commentStrategy(CommentStrategy.SKIP)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
        ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
        List<String> header = List.of();
        int line = 0;
        try {
            for (CsvRecord record : reader.ofCsvRecord(text.replaceFirst("^sep=.", ""))) {
                List<String> row = Lists.transform(record.getFields(), String::strip);
                if (line == 0 && row.stream().anyMatch(FOLDER.asMatchPredicate())) {
                    header = row;
                }
                line = (int) record.getStartingLineNumber();
                String folder = row.get(Math.min(row.size() - 1, folderColumn(header)));
                if (folder.contains("=")) {
                    throw new TableException(line, "expected the student's folder, a comma, and then PATH=VALUE");
                }
                values.putAll(composed(folder), valuesIn(row, row.size() == header.size(), line));
            }
        } catch (CsvParseException e) {
            throw new TableException(line + 1, "a cell that begins with a quote has to end with one");
        }
        return new ClassList(values.build());
    }

    private static int folderColumn(List<String> header) {
        int named = Iterables.indexOf(header, name -> Ascii.equalsIgnoreCase(name, "folder"));
        return named >= 0
                ? named
                : Math.max(
                        0,
                        Iterables.indexOf(header, name -> FOLDER.matcher(name).matches()));
    }

    /** Unless the row fits the header, a cell after a value may be the rest of that. */
    private static List<String> valuesIn(List<String> row, boolean fitsHeader, int line) {
        List<String> cells = row.stream()
                .dropWhile(cell -> !cell.contains("="))
                .filter(cell -> fitsHeader ? cell.contains("=") : !cell.isEmpty())
                .toList();
        for (String cell : cells) {
            if (!VALUE.matcher(cell).lookingAt()) {
                throw new TableException(
                        line,
                        Cells.shown(cell) + " is no PATH=VALUE; a value with a comma needs quotes around its cell");
            }
        }
        return cells;
    }

    /** The overrides of a student; none if the list has no such row. */
    public ImmutableList<String> of(String student) {
        return values.get(composed(student));
    }

    /** The students with overrides who are not among these. */
    public Set<String> without(List<String> students) {
        return Sets.difference(values.keySet(), ImmutableSet.copyOf(Lists.transform(students, ClassList::composed)));
    }

    /** File systems and editors differ in how they encode accents. */
    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }
}
