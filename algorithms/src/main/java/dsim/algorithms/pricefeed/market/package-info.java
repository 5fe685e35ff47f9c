/**
 * Currencies and their prices.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.pricefeed.market;

import org.jspecify.annotations.NullMarked;
