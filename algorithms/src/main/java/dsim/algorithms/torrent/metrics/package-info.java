/**
 * The predictions of theory for the distribution of a file, and the metrics that runs measure.
 *
 * <p>{@code Downloads} follows the peers by their observations, and {@code LowerBound} is the time that no protocol can beat.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.metrics;

import org.jspecify.annotations.NullMarked;
