/**
 * The rules for planned faults that the simulator and live runs share.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.fault.plan;

import org.jspecify.annotations.NullMarked;
