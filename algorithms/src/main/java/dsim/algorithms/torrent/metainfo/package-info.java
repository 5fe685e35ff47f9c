/**
 * The content of {@code .torrent} files, and the encoding that they share with trackers (BEP 3).
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.metainfo;

import org.jspecify.annotations.NullMarked;
