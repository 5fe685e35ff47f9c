/**
 * Runs Python programs under the shim, which is a resource of this package. Not part of the simulator for browsers.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program.python;

import org.jspecify.annotations.NullMarked;
