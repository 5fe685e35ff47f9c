/**
 * The actors of a group with a GCD, with their messages and parameters.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gcd.protocol;

import org.jspecify.annotations.NullMarked;
