package dsim.reports.table;

/// An error at a place in a table.
public final class TableException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String brief;

    /// An error in a whole line.
    public TableException(int line, String reason) {
        super("line " + line + ": " + reason);
        brief = line + ":1 " + reason;
    }

    TableException(int line, int column, String reason) {
        super("line " + line + ", column " + column + ": " + reason);
        brief = line + ":" + column + " " + reason;
    }

    /// The message as `LINE:COLUMN reason`.
    public String brief() {
        return brief;
    }
}
