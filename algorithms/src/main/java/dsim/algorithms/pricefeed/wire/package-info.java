/**
 * The datagrams of the price feed.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.pricefeed.wire;

import org.jspecify.annotations.NullMarked;
