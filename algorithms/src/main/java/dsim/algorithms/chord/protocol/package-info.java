/**
 * Identifiers, messages and observations of Chord.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.protocol;

import org.jspecify.annotations.NullMarked;
