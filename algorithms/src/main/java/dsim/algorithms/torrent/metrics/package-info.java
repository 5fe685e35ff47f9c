/**
 * The predictions of theory for the distribution of a file, and the metrics that runs measure.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.metrics;

import org.jspecify.annotations.NullMarked;
