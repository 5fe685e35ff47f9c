/**
 * The interface between an algorithm and its environment. An {@link dsim.actor.Actor} uses a {@link dsim.actor.Context}, and runs
 * unchanged in the simulator and on sockets.
 */
@NullMarked
package dsim.actor;

import org.jspecify.annotations.NullMarked;
