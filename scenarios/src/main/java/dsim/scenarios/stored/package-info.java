/**
 * The parts that all stored files share: which build wrote them, and how their results compare with a replay.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.stored;

import org.jspecify.annotations.NullMarked;
