/**
 * Bitcoin: a client that fetches a block, and full nodes that serve and validate blocks.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin;

import org.jspecify.annotations.NullMarked;
