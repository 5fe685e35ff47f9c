/**
 * {@code dsim measure distribution}: how the distribution time depends on the number of nodes.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.study;

import org.jspecify.annotations.NullMarked;
