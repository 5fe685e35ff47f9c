/**
 * The options and reports of Chord's live commands.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.live;

import org.jspecify.annotations.NullMarked;
