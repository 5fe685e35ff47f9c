/**
 * Runs programs of any language as processes, in lock step with the simulation. Not part of the simulator for browsers.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program.process;

import org.jspecify.annotations.NullMarked;
