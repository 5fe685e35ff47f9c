/**
 * The actor of the price feed, with its messages and parameters.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.pricefeed.protocol;

import org.jspecify.annotations.NullMarked;
