/**
 * The peer that exchanges real files with other BitTorrent clients.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.client;

import org.jspecify.annotations.NullMarked;
