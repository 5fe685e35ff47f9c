/**
 * Distribution of a file by a server, without the help of its clients.
 *
 * <p>{@code FileTransfer} contains both sides. It is the baseline with which a swarm is compared.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.server;

import org.jspecify.annotations.NullMarked;
