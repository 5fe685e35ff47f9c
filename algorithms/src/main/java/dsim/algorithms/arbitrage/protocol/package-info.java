/**
 * The detector, its quotes, and its search for negative cycles.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.arbitrage.protocol;

import org.jspecify.annotations.NullMarked;
