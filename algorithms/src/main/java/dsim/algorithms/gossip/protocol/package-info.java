/**
 * The protocol of the gossip network: messages, parameters, and the actors {@link dsim.algorithms.gossip.protocol.GossipSeed} and
 * {@link dsim.algorithms.gossip.protocol.GossipPeer}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.protocol;

import org.jspecify.annotations.NullMarked;
