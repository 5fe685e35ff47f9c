/**
 * The options and reports of {@code live gossip-seed} and {@code live gossip-peer}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.live;

import org.jspecify.annotations.NullMarked;
