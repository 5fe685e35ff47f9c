/**
 * Checks, metrics and the narration of a run, computed from observations.
 *
 * <p>{@code Fetches} follows the clients, and {@code BlockSpread} follows a block through the network. They only read the trace,
 * so they cannot change a run.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.metrics;

import org.jspecify.annotations.NullMarked;
