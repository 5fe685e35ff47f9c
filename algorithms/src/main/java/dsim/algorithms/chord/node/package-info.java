/**
 * Chord nodes: the members of a ring and their repairs.
 *
 * <p>{@code ChordNode} is the actor that repairs the ring after failures, and {@code ClassroomNode} is the simpler node of the
 * course's lab.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.node;

import org.jspecify.annotations.NullMarked;
