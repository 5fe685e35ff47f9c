package dsim.scenarios.grade.roster;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A table with a row for each student. The name of the folder is in the column "folder" or "student", or else in the
/// first. A value is a cell of the form `PATH=VALUE`, or one in a column that a path names.
///
/// dsim takes a row as the header if one of its cells is "folder", "student" or the name of a scenario's setting, such
/// as `nodes.p.python`. Upper and lower case do not matter. A student may have several rows. If their cells conflict,
/// the list is refused.
///
/// @param students the names of the folders, in the order of the rows
/// @param values the overrides of each student
/// @param cells the other cells of each student, by the name of their column, or else by its number
public record ClassList(
        ImmutableSet<String> students,
        ImmutableListMultimap<String, String> values,
        ImmutableTable<String, String, String> cells) {

    public static final ClassList NONE =
            new ClassList(ImmutableSet.of(), ImmutableListMultimap.of(), ImmutableTable.of());

    private static final int MEBIBYTES = 16;
    private static final Pattern FOLDER = Pattern.compile("(?i)folder|student");
    private static final Pattern OTHER_HEADING = Pattern.compile("(?i)name|login|user|username|id");
    private static final Pattern VALUE = Pattern.compile("[a-z][\\w.\\[\\]-]*=");
    private static final Pattern SPLIT_NUMBER = Pattern.compile("[0-9]{1,3},[0-9]{3}");
    private static final Pattern GROUP = Pattern.compile("(?<=^nodes\\.)[\\w-]+");
    private static final Pattern PATH =
            Pattern.compile("(?i:nodes|stop|network|faults|chaos|workload|expect)[.\\[][\\w.\\[\\]-]+");

    /// A separator comes before a value or the name of a column, or else after the name of the first column.
    private static final Pattern SEPARATOR = Pattern.compile("(?mi)^(?!#)(?:.*?([,;\t])[ \"]*(?:folder|student|" + VALUE
            + "|" + PATH + ")|[ \"]*(?:folder|student|" + OTHER_HEADING + ")[ \"]*([,;\t]))");

    /// Reads a file.
    ///
    /// @throws UsageException if a cell after a value is none, since it may be the rest of that, or if cells conflict
    public static ClassList read(Workspace workspace, String file) {
        try {
            return parse(new InputFile(workspace, file, MEBIBYTES, "expected a class list").text());
        } catch (TableException e) {
            throw new UsageException("'" + file + "', " + e.getMessage());
        }
    }

    /// Unlike in other tables, `%` and `#` within a row are text.
    static ClassList parse(String text) {
        Matcher first = SEPARATOR.matcher(text);
        CsvReader.CsvReaderBuilder reader = CsvReader.builder()
                .fieldSeparator(first.find() ? text.charAt(Math.max(first.start(1), first.start(2))) : ',')
                .commentStrategy(CommentStrategy.SKIP)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
        Rows rows = new Rows();
        try {
            reader.ofCsvRecord(text.replaceFirst("^sep=.", "")).forEach(rows::add);
        } catch (CsvParseException _) {
            throw new TableException(rows.line + 1, "a cell that begins with a quote has to end with one");
        }
        if (!rows.conflicts.isEmpty()) {
            throw rows.conflicts.getFirst();
        }
        return new ClassList(
                ImmutableSet.copyOf(rows.students),
                ImmutableListMultimap.copyOf(rows.values),
                ImmutableTable.copyOf(rows.cells));
    }

    /// The rows that have been read.
    private static final class Rows {

        private final ListMultimap<String, String> values = LinkedListMultimap.create();
        private final Table<String, String, String> cells = TreeBasedTable.create();
        private final Set<String> students = new LinkedHashSet<>();
        private final Table<String, String, String> latest = TreeBasedTable.create();
        private final List<TableException> conflicts = new ArrayList<>();
        private List<String> header = List.of();
        private int line;

        void add(CsvRecord record) {
            List<String> row = Lists.transform(record.getFields(), String::strip);
            line = (int) record.getStartingLineNumber();
            if (row.getFirst().startsWith("# ")) {
                return; // a comment that a spreadsheet has put in quotes
            }
            if (header.isEmpty() && values.isEmpty() && isHeader(row)) {
                students.clear(); // the rows above were a title
                cells.clear();
                latest.clear();
                conflicts.clear();
                header = row;
                return;
            }
            int folderColumn = studentColumn(row);
            String student = composed(row.get(folderColumn));
            if (student.contains("=")) {
                throw new TableException(line, "expected the student's folder, a comma, and then PATH=VALUE");
            }
            boolean isHeading = students.isEmpty()
                    && header.isEmpty()
                    && OTHER_HEADING.matcher(student).matches();
            if (!student.isEmpty() && !isHeading) {
                students.add(student);
            }
            boolean hasValue = false;
            for (int i = 0; i < row.size(); i++) {
                String cell = row.get(i);
                String column = i < header.size() ? header.get(i) : "";
                if (i == folderColumn || cell.isEmpty()) {
                    continue;
                }
                if (PATH.matcher(column).matches()) {
                    boolean repeatsPath = cell.regionMatches(true, 0, column + "=", 0, column.length() + 1);
                    addValue(
                            student, inLowerCase(column) + "=" + cell.substring(repeatsPath ? column.length() + 1 : 0));
                    hasValue = true;
                } else if (VALUE.matcher(cell).lookingAt()) {
                    addValue(student, cell);
                    hasValue = true;
                } else if (cell.contains("=") || (hasValue && row.size() != header.size() && !isNamed(row))) {
                    throw new TableException(
                            line,
                            Cells.shown(cell) + " is no PATH=VALUE; a value with a comma needs quotes around its cell");
                } else if (!column.isEmpty()
                        && row.size() > header.size()
                        && SPLIT_NUMBER.matcher(cell + "," + row.get(i + 1)).matches()) {
                    throw new TableException(
                            line,
                            "the row has more cells than the header. If " + cell + "," + row.get(i + 1)
                                    + " is one number, write it without the comma. Otherwise, name every column");
                } else {
                    String name =
                            column.isEmpty() ? String.valueOf(i + 1) : Iterables.find(header, column::equalsIgnoreCase);
                    noteConflict(student, "the column " + name, cell);
                    cells.put(student, name, cell);
                }
            }
        }

        private void addValue(String student, String assignment) {
            int equals = assignment.indexOf('=');
            noteConflict(student, assignment.substring(0, equals), assignment.substring(equals + 1));
            values.put(student, assignment);
        }

        private void noteConflict(String student, String name, String cell) {
            String earlier = latest.put(student, name, cell);
            if (earlier != null && !earlier.equals(cell) && !student.isEmpty()) {
                conflicts.add(new TableException(
                        line,
                        student + " has both " + Cells.shown(earlier) + " and " + Cells.shown(cell) + " for " + name
                                + ". Keep one of them"));
            }
        }

        /// The keys of dsim are in lower case. A name that the teacher has chosen stays as it is.
        private static String inLowerCase(String path) {
            List<String> steps = new ArrayList<>();
            for (String step : Splitter.on('.').split(path)) {
                boolean isName = !steps.isEmpty() && steps.getLast().matches("nodes|cells|message-type");
                steps.add(isName ? step : Ascii.toLowerCase(step));
            }
            return String.join(".", steps);
        }

        private static boolean isHeader(List<String> row) {
            return row.stream().anyMatch(FOLDER.asMatchPredicate().or(PATH.asMatchPredicate()))
                    && row.stream().noneMatch(cell -> cell.contains("="));
        }

        /// Spreadsheets may leave out the empty cells at the end of a row.
        private boolean isNamed(List<String> row) {
            return row.size() < header.size() && header.stream().anyMatch(PATH.asMatchPredicate());
        }

        /// The column of the folder. If the row names no folder, another column may name the student.
        private int studentColumn(List<String> row) {
            IntStream others = IntStream.range(0, header.size())
                    .filter(i -> FOLDER.matcher(header.get(i)).matches()
                            || OTHER_HEADING.matcher(header.get(i)).matches());
            return IntStream.concat(IntStream.of(folderColumn()), others)
                    .filter(i -> i < row.size() && !row.get(i).isEmpty())
                    .findFirst()
                    .orElse(Math.min(row.size() - 1, folderColumn()));
        }

        private int folderColumn() {
            int named = Iterables.indexOf(header, name -> Ascii.equalsIgnoreCase(name, "folder"));
            return named >= 0 ? named : Math.max(0, Iterables.indexOf(header, FOLDER.asMatchPredicate()::test));
        }
    }

    /// This list with the groups in its paths spelled as in the scenario.
    public ClassList withGroups(Set<String> groups) {
        Multimap<String, String> spelled = Multimaps.transformValues(
                values,
                value -> GROUP.matcher(value)
                        .replaceFirst(found -> groups.contains(found.group())
                                ? found.group()
                                : Iterables.find(
                                        groups, group -> Ascii.equalsIgnoreCase(group, found.group()), found.group())));
        return new ClassList(students, ImmutableListMultimap.copyOf(spelled), cells);
    }

    public boolean has(String student) {
        return students.contains(composed(student));
    }

    /// The overrides of a student; none if the list has no such row.
    public ImmutableList<String> of(String student) {
        return values.get(composed(student));
    }

    /// The other cells of a student.
    public ImmutableMap<String, String> cellsOf(String student) {
        return cells.row(composed(student));
    }

    /// The students of the list who are not among these.
    public Set<String> without(List<String> some) {
        return Sets.difference(students, ImmutableSet.copyOf(Lists.transform(some, ClassList::composed)));
    }

    /// File systems and editors differ in how they encode accents.
    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }
}
