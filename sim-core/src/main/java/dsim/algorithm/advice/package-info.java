/**
 * Lets the live commands of dsim's own algorithms explain what has gone wrong, and gives its own studies further access to their command.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithm.advice;

import org.jspecify.annotations.NullMarked;
