/**
 * The queue of pending events.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.sim.queue;

import org.jspecify.annotations.NullMarked;
