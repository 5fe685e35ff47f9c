/**
 * The actors of file distribution among peers: the peer and its tracker.
 *
 * <p>Start at {@code SwarmPeer}. Its {@code Download} decides which blocks to request, and its {@code Choker} decides which peers
 * to serve. The same actors run in the simulator and live.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.swarm;

import org.jspecify.annotations.NullMarked;
