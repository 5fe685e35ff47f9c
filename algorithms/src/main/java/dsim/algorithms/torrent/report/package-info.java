/**
 * The answers, the charts, the narration and the pictures of a run.
 *
 * <p>Start at {@code DistributionTable}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.torrent.report;

import org.jspecify.annotations.NullMarked;
