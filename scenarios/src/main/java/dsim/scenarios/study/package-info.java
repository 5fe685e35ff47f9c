/**
 * Sweeps and other studies: many runs of a scenario with statistics over them.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.study;

import org.jspecify.annotations.NullMarked;
