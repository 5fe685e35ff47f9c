/**
 * Redirects an output of a block and corrects the dependent fields step by step.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.tamper;

import org.jspecify.annotations.NullMarked;
