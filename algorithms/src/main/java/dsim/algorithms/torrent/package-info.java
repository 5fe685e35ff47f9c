/**
 * Distribution of a file by a server or among peers, with the protocol of BitTorrent (BEP 3).
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent;

import org.jspecify.annotations.NullMarked;
