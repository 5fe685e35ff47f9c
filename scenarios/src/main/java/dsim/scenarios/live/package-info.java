/**
 * Runs scenarios on real sockets. A {@link dsim.scenarios.live.LivePlan} has the scenario and the listen addresses; a
 * {@link dsim.scenarios.live.LiveRun} runs it, with the checks and metrics of a simulated run.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.live;

import org.jspecify.annotations.NullMarked;
