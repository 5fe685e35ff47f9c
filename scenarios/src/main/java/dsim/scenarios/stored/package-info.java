/**
 * What all stored files share: who wrote them, and how their results compare with a replay.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.stored;

import org.jspecify.annotations.NullMarked;
