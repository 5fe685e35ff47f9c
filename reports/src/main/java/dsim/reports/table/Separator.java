package dsim.reports.table;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The character between the cells of a row. */
public enum Separator {
    TAB('\t', ""),
    SEMICOLON(';', ""),
    COMMA(',', ""),
    BAR('|', ""),
    /** Each line is one cell. */
    NONE('\uffff', ""),
    /**
     * Any run of white space. Its stand-in is an ASCII character, so that a large text needs one byte per character.
     */
    BLANKS('\u007f', " \t\f\u00a0"),
    /** Two blanks or more, as between aligned columns whose cells have several words. */
    GAPS('\uffff', ""),
    /** Any run of white space, commas and semicolons. */
    ANY('\uffff', " \t\f\u00a0,;");

    private static final Pattern GAP = Pattern.compile("[ \t]{2,}|\t");

    private final char character;
    private final String runs;

    Separator(char character, String runs) {
        this.character = character;
        this.runs = runs;
    }

    char character() {
        return character;
    }

    /** The text with exactly one {@link #character} between cells. */
    String normalized(String text) {
        if (this == GAPS) {
            return text.lines()
                    .map(line -> GAP.matcher(line.strip()).replaceAll(String.valueOf(character)))
                    .collect(Collectors.joining("\n"));
        } else if (runs.isEmpty()) {
            return text;
        }
        StringBuilder normal = new StringBuilder(text.length());
        boolean isQuoted = false;
        boolean isAfterRun = false;
        char last = '\n';
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isQuoted && runs.indexOf(c) >= 0) {
                isAfterRun = true;
                continue;
            } else if (isAfterRun && last != '\n' && c != '\n') {
                normal.append(character);
            }
            isQuoted ^= c == '"';
            isAfterRun = false;
            last = c;
            normal.append(c);
        }
        return normal.toString();
    }
}
