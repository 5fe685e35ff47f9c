/**
 * The sockets of a run with programs: host names, ports, TCP and UDP as on Linux.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.sim.socket;

import org.jspecify.annotations.NullMarked;
