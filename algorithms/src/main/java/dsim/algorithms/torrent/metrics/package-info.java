/**
 * What theory says about the distribution of a file, and what runs measure.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.metrics;

import org.jspecify.annotations.NullMarked;
