/**
 * The first socket program of a networks course: a server answers each text in capitals.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.uppercase;

import org.jspecify.annotations.NullMarked;
