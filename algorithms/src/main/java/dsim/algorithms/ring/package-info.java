/**
 * Leader election on a ring by the algorithm of the textbooks.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.ring;

import org.jspecify.annotations.NullMarked;
