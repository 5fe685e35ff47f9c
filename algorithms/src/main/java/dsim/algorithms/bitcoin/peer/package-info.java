/**
 * The full node, with profiles of four node implementations.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.peer;

import org.jspecify.annotations.NullMarked;
