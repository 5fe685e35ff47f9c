/**
 * Searches for seeds with which a scenario fails, and for the smallest scenario that fails alike.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.hunt;

import org.jspecify.annotations.NullMarked;
