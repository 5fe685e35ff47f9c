/**
 * Leader election by the Bully algorithm.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bully;

import org.jspecify.annotations.NullMarked;
