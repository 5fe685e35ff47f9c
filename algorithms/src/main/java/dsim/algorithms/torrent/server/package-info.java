/**
 * Distribution of a file by a server, without the help of its clients.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.server;

import org.jspecify.annotations.NullMarked;
