package dsim.reports.table;

/// A user's table in the plain form that scenarios and recordings store. The type of a file parameter provides it by a
/// static method `clean(String)`, so that a replay does not depend on how forms are recognised.
///
/// @param summary what was read and what was left out
/// @param isPlain whether nothing was left out or assumed, so that the summary is no reason for a warning
public record CleanTable(String text, String summary, boolean isPlain) {

    /// A table whose summary the user should see.
    public CleanTable(String text, String summary) {
        this(text, summary, false);
    }
}
