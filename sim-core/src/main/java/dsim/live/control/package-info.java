/**
 * Lets dsim's own commands watch and steer a running live host.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.live.control;

import org.jspecify.annotations.NullMarked;
