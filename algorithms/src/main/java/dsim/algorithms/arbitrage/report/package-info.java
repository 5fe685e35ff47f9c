/**
 * The answer, narration and pictures of the arbitrage lab.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.arbitrage.report;

import org.jspecify.annotations.NullMarked;
