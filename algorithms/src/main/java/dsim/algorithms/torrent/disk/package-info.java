/**
 * The files of a torrent on disk.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.disk;

import org.jspecify.annotations.NullMarked;
