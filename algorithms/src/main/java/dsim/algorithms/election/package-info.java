/**
 * Parts that all elections share: identities, electorate, observations, checks and metrics.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.election;

import org.jspecify.annotations.NullMarked;
