/**
 * Arbitrage detection on the quotes of a price feed: the quotes in force, the search for negative cycles, and the subscriber that
 * reports them.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.arbitrage;

import org.jspecify.annotations.NullMarked;
