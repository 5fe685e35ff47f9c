package dsim.document;

/// A column of a table.
///
/// @param key its name in JSON; empty: it is not in JSON
/// @param name its heading, without the unit; empty: people do not see it
/// @param unit of its numbers; may be empty
/// @param layout the alignment of its values
public record Column(String key, String name, String unit, Layout layout) {

    /// The alignment of the values of a column.
    public enum Layout {
        /// Words: to the left, wrapped where the table is too wide.
        LEFT,
        /// Numbers: to the right, never wrapped.
        RIGHT,
        /// Sentences and commands: plain text shows them below their row where the table is too wide.
        BELOW
    }

    public static Column words(String key, String name) {
        return new Column(key, name, "", Layout.LEFT);
    }

    public static Column numbers(String key, String name, String unit) {
        return new Column(key, name, unit, Layout.RIGHT);
    }

    /// A column of sentences or commands.
    public static Column below(String key, String name) {
        return new Column(key, name, "", Layout.BELOW);
    }

    /// Name and unit, such as `delay [ms]`.
    public String heading() {
        return unit.isEmpty() ? name : name + " [" + unit + "]";
    }
}
