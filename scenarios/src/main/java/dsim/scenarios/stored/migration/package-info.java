/**
 * Converts what earlier releases stored to the current formats, in memory. Only the parent package uses it.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.stored.migration;

import org.jspecify.annotations.NullMarked;
