/**
 * Reads the lists of students that teachers give to {@code grade}, {@code sweep} and {@code replay}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.roster;

import org.jspecify.annotations.NullMarked;
