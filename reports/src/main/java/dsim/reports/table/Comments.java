package dsim.reports.table;

import java.util.regex.Pattern;

/** Comments in tables. The error values of spreadsheets, a column named {@code #} and a cell such as {@code peer #3} are none. */
public final class Comments {

    private static final Pattern ERROR_CELL = Pattern.compile(Cells.ERROR + "(?![A-Za-z])");

    /** Whether the position is within a quoted cell, which may span lines. */
    private boolean isQuoted;

    private Comments() {}

    /** The text without comments and code fences. Lines keep their numbers and end with a line feed. */
    public static String removed(String text) {
        Comments comments = new Comments();
        StringBuilder rest = new StringBuilder(text.length() + 1);
        text.replace("\ufeff", "")
                .lines()
                .forEach(line -> rest.append(line, 0, comments.start(line)).append('\n'));
        return rest.toString();
    }

    private int start(String line) {
        int lastTab = line.lastIndexOf('\t');
        int lastSeparator = Math.max(lastTab, Math.max(line.lastIndexOf(','), line.lastIndexOf(';')));
        char before = '\n';
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"') {
                isQuoted = !isQuoted && (i == 0 || !Character.isLetterOrDigit(line.charAt(i - 1)));
            } else if (!isQuoted && isMark(line, i)) {
                boolean isSpaced = line.startsWith(" ", i + 1);
                boolean followsValue = Character.isDigit(before)
                        ? isSpaced || i > (line.charAt(i - 1) <= ' ' ? lastTab : lastSeparator)
                        : isSpaced && i > lastSeparator;
                if (before == '\n' || followsValue) {
                    return i;
                }
            }
            before = c <= ' ' ? before : c;
        }
        return line.startsWith("```") ? 0 : line.length();
    }

    private static boolean isMark(String line, int at) {
        return (line.charAt(at) == '#' || line.charAt(at) == '%')
                && !line.startsWith(",", at + 1)
                && !line.startsWith(";", at + 1)
                && !ERROR_CELL.matcher(line).region(at, line.length()).lookingAt();
    }
}
