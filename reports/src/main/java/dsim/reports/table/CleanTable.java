package dsim.reports.table;

/**
 * A user's table in the plain form that scenarios and recordings store. The type of a file parameter provides it by a static
 * method {@code clean(String)}, so that a replay does not depend on how forms are recognised.
 *
 * @param summary what was read and what was left out
 */
public record CleanTable(String text, String summary) {}
