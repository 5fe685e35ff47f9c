/**
 * The consensus rules of blocks. Pure functions.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.validation;

import org.jspecify.annotations.NullMarked;
