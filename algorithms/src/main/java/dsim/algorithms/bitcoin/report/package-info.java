/**
 * The report of {@code live bitcoin}: a block from a peer or a file, and what happens when an output is redirected.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.report;

import org.jspecify.annotations.NullMarked;
