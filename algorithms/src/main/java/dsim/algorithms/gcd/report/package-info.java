/**
 * The answers, narration and pictures of a group with a GCD.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gcd.report;

import org.jspecify.annotations.NullMarked;
