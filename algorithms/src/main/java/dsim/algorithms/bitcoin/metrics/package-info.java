/**
 * Checks, metrics and the narration of a run, computed from observations.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.metrics;

import org.jspecify.annotations.NullMarked;
