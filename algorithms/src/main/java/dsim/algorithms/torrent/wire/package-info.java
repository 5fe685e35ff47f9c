/**
 * The bytes that BitTorrent clients and HTTP trackers exchange (BEP 3).
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.wire;

import org.jspecify.annotations.NullMarked;
