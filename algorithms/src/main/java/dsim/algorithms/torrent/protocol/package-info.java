/**
 * The types that all nodes of a torrent share: the messages of BEP 3 and between a node and its storage, the content and its
 * pieces, observations. The other packages of the folder depend on this one.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.protocol;

import org.jspecify.annotations.NullMarked;
