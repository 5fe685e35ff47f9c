/**
 * The report of {@code live bitcoin}: a block from a peer or a file, and what happens when an output is redirected.
 *
 * <p>{@code FetchReport} covers a block from a peer, and {@code FileReport} a block from a file. {@code BlockReport} describes
 * the block itself.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.report;

import org.jspecify.annotations.NullMarked;
