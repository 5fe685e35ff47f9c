/**
 * Checks and metrics of a gossip network, computed from observations: {@link dsim.algorithms.gossip.metrics.GossipMetrics}.
 *
 * <p>These classes only read the trace. They know the whole network, which no peer does.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.metrics;

import org.jspecify.annotations.NullMarked;
