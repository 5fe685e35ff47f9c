/**
 * Scripts: types, addresses and execution. Pure functions.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.script;

import org.jspecify.annotations.NullMarked;
