/**
 * Writes a run in the formats of other tools: packet captures and graphs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.export;

import org.jspecify.annotations.NullMarked;
