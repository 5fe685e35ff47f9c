/**
 * Writes the records and journals of commands, and prints their replays.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.record;

import org.jspecify.annotations.NullMarked;
