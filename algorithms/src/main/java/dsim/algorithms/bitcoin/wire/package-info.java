/**
 * Messages between Bitcoin nodes and their encoding.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.wire;

import org.jspecify.annotations.NullMarked;
