/**
 * Options that several commands share, and the parsers of their values.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.option;

import org.jspecify.annotations.NullMarked;
