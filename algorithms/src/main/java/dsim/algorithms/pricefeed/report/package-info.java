/**
 * The narration of a price feed, and its warning about an unfinished script.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.pricefeed.report;

import org.jspecify.annotations.NullMarked;
