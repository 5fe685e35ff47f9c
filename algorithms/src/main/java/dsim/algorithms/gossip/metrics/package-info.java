/**
 * Checks and metrics of a gossip network, computed from observations: {@link dsim.algorithms.gossip.metrics.GossipMetrics}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.metrics;

import org.jspecify.annotations.NullMarked;
