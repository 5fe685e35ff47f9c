/**
 * The facts about the clocks of a run, and the checks and metrics that read them.
 *
 * <p>Start at {@code ClockHistory}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.clocks.history;

import org.jspecify.annotations.NullMarked;
