/**
 * Leader election on a ring by the algorithm of Chang and Roberts.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.changroberts;

import org.jspecify.annotations.NullMarked;
