package dsim.reports.table;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells a list of numbers, whose line breaks mean nothing, from a table without a header.
public final class NumberList {

    /// Lines with this many numbers and no index are a wrapped list.
    private static final int WRAPPED = 8;

    private static final Pattern TIGHT_COMMA = Pattern.compile("[0-9],[0-9]");
    private static final Pattern OTHER_SEPARATOR = Pattern.compile("[0-9\"][ \t;\u00a0]++[0-9\"]");
    private static final Pattern EMPTY_CELL = Pattern.compile("^[,;]|[,;] *+[,;]");
    private static final Pattern LABEL = Pattern.compile("\\s*+(?:\\p{L}[\\p{L} _]*+[:=,;\\n]\\s*+)?+(\\[|c\\()?");
    private static final int LABELLED_MIN = 4;

    private NumberList() {}

    /// A list with a name before it or brackets around it, as Python and R write them, with blanks in their place.
    static Optional<String> unlabelled(String text) {
        Matcher label =
                LABEL.matcher(Comments.removed(TableRows.beginning(text)).stripTrailing());
        if (!label.lookingAt() || label.group().isBlank()) {
            return Optional.empty();
        }
        String plain = Comments.removed(text).stripTrailing();
        boolean hasBrackets = label.group(1) != null && (plain.endsWith("]") || plain.endsWith(")"));
        String list = label.group().replaceAll("[^\\n]", " ")
                + plain.substring(label.end(), plain.length() - (hasBrackets ? 1 : 0));
        List<TableRow> rows = TableRows.sample(list, Separator.ANY);
        int words = Splitter.on(' ').splitToList(label.group().strip()).size();
        boolean isNoHeader =
                hasBrackets || (!rows.isEmpty() && rows.getFirst().width() >= Math.max(LABELLED_MIN, words + 1));
        return isNoHeader && isList(list) ? Optional.of(list) : Optional.empty();
    }

    /// Whether a text can only be a list.
    public static boolean isList(String text) {
        String plain = TableRows.firstBlocks(new Comments().removedLazily(text));
        List<TableRow> rows = TableRows.sample(plain, Separator.ANY);
        List<String> lines = plain.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(rows.size())
                .toList();
        if (rows.isEmpty()
                || rows.getFirst().has(cell -> !Cells.isNumber(cell))
                || lines.stream()
                        .anyMatch(line -> TIGHT_COMMA.matcher(line).find()
                                && OTHER_SEPARATOR.matcher(line).find())) {
            return false;
        } else if (rows.size() == 1) {
            return true;
        }
        boolean hasSeveralInALine = lines.stream()
                .anyMatch(line -> !Cells.isNumber(line)
                        && Cells.hasDigit(line)
                        && !Cells.isMissing(line)
                        && !line.contains("\""));
        return hasSeveralInALine
                && !hasColumns(rows)
                && rows.stream().noneMatch(row -> row.has(cell -> !Cells.isNumber(cell) && !Cells.isMissing(cell)))
                && lines.stream().noneMatch(line -> EMPTY_CELL.matcher(line).find() || line.endsWith(";"));
    }

    /// Whether each line is two plain numbers, whatever separates them.
    public static boolean isPairs(String text) {
        return TableRows.sample(Comments.removed(text), Separator.ANY).stream()
                .allMatch(row -> row.width() == 2 && row.count(Cells::isNumber) == 2);
    }

    private static boolean hasColumns(List<TableRow> rows) {
        int size = TableRow.usualSize(rows);
        long usual = rows.stream().filter(row -> row.width() == size).count();
        boolean isWrapped = size >= WRAPPED
                || (size > 3 && usual == rows.size() - 1 && rows.getLast().width() < size);
        return size > 1
                && ((rows.size() > 2 && TableRow.areNumbered(rows)) || (3 * usual > 2L * rows.size() && !isWrapped));
    }
}
