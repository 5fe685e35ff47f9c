/**
 * The simulator. A {@link dsim.sim.Simulation} runs actors with a virtual clock and a simulated network. The same configuration
 * and seed give the same events on every machine.
 *
 * <p>A run has one thread. It takes the earliest event from the queue, moves the clock to its time, and lets one node handle it,
 * which takes no virtual time.
 */
@NullMarked
package dsim.sim;

import org.jspecify.annotations.NullMarked;
