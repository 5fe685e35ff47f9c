/**
 * The command line: one class per command. A command reads its options, calls the packages below, and prints.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli;

import org.jspecify.annotations.NullMarked;
