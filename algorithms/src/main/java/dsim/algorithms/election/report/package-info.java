/**
 * The table, narration and pictures of elections.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.election.report;

import org.jspecify.annotations.NullMarked;
