/**
 * The algorithms and scenarios that the service loader finds.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.registry;

import org.jspecify.annotations.NullMarked;
