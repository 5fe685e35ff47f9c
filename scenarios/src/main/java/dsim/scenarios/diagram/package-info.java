/**
 * Collects the events of a run for its space-time diagram.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.diagram;

import org.jspecify.annotations.NullMarked;
