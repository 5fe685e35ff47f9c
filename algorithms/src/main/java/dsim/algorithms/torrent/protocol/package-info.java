/**
 * What the nodes of a torrent have in common: the messages of BEP 3 and those between a node and its storage, the content and its
 * pieces, observations. The other packages of the folder depend on this one.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.protocol;

import org.jspecify.annotations.NullMarked;
