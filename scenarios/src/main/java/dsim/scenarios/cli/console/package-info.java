/**
 * Output, progress, exit codes and interruption of commands.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.console;

import org.jspecify.annotations.NullMarked;
