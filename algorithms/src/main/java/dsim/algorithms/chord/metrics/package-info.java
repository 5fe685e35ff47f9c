/**
 * Checks, metrics and the narration of a ring, computed from observations.
 *
 * <p>{@code RingView} assembles the ring from the reports of its members, and {@code RingCheck} judges it. No member has this
 * global view.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.metrics;

import org.jspecify.annotations.NullMarked;
