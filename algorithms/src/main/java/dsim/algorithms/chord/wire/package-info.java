/**
 * How the messages of Chord travel: in records of this program, or as published programs of the course write them.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.wire;

import org.jspecify.annotations.NullMarked;
