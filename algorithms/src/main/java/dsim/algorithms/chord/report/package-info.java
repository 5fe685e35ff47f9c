/**
 * The answers, tables, pictures and narration of a Chord run.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.report;

import org.jspecify.annotations.NullMarked;
