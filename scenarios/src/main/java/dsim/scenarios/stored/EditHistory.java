package dsim.scenarios.stored;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Edit;

/**
 * How the scenario of a record came about. With this, a further change gives the same run as all changes in one command.
 *
 * @param written the scenario with these edits, but without its defaults. Some defaults depend on other values, such as the timeouts of a
 *     dialect, and they can follow a change only if they are not written out
 */
public record EditHistory(ImmutableList<Edit> edits, String written) {}
