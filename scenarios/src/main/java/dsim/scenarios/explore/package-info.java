/**
 * Tries all runs that differ from a base run by a few faults.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.explore;

import org.jspecify.annotations.NullMarked;
