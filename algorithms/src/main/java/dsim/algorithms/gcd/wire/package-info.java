/**
 * The pickles of each dialect, and a peer that sends invalid pickles to test other programs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gcd.wire;

import org.jspecify.annotations.NullMarked;
