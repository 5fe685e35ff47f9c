/**
 * Describes the events of a run in sentences.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.narration;

import org.jspecify.annotations.NullMarked;
