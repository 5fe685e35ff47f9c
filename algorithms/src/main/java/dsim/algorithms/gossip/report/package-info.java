/**
 * The answers, tables, pictures and narration of a gossip run.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.report;

import org.jspecify.annotations.NullMarked;
