/**
 * Checks, metrics and the narration of a ring, computed from observations.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.metrics;

import org.jspecify.annotations.NullMarked;
