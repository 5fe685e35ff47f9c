/**
 * Blocks and transactions as values, and their encoding. Pure functions.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.chain;

import org.jspecify.annotations.NullMarked;
