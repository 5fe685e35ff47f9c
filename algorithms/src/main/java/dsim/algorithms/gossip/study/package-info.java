/**
 * {@code measure alpha}: the exponent of the overlay's degrees.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.study;

import org.jspecify.annotations.NullMarked;
