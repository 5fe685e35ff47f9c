/**
 * Chord nodes: the members of a ring and their repairs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.node;

import org.jspecify.annotations.NullMarked;
