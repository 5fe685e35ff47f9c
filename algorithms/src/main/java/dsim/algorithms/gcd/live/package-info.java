/**
 * The live commands of a group with a GCD, and their warnings about other programs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gcd.live;

import org.jspecify.annotations.NullMarked;
