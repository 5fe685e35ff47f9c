/**
 * Puts a compiled simulator into an HTML report.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.playground;

import org.jspecify.annotations.NullMarked;
