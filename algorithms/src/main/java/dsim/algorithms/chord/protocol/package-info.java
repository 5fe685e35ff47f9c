/**
 * Identifiers, messages and observations of Chord.
 *
 * <p>{@code IdSpace} does the arithmetic on the ring. Nodes, clients and metrics all use these types, which contain no behaviour
 * of a node.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.protocol;

import org.jspecify.annotations.NullMarked;
