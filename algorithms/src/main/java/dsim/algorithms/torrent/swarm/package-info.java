/**
 * The actors of file distribution among peers: the peer and its tracker.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.swarm;

import org.jspecify.annotations.NullMarked;
