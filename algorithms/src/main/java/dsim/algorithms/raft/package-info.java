/**
 * Replicated logs by the Raft algorithm.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.raft;

import org.jspecify.annotations.NullMarked;
