package dsim.reports.table;

/// Thrown if a file contains malformed bytes or the character NUL. The message names the line, but not the file.
public final class MalformedTextException extends IllegalArgumentException {

    /// The error and its remedy, without the place.
    public static final String PROBLEM = "not text in UTF-8: save it as UTF-8 (in Excel, as 'CSV UTF-8')";

    private static final long serialVersionUID = 1;

    private final int line;
    private final int column;

    /// Creates the exception from the file's text up to and including the first wrong character.
    MalformedTextException(String start) {
        this.line = (int) start.lines().count();
        String last = start.substring(Math.max(start.lastIndexOf('\n'), start.lastIndexOf('\r')) + 1);
        this.column = last.codePointCount(0, last.length());
    }

    /// The line of the first wrong character, from 1.
    public int line() {
        return line;
    }

    /// The column of the first wrong character, from 1.
    public int column() {
        return column;
    }

    @Override
    public String getMessage() {
        return "line " + line + " is " + PROBLEM;
    }
}
