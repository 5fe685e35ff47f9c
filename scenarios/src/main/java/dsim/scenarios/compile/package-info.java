/**
 * Resolves the references of a scenario file and builds the {@link dsim.scenarios.model.Scenario}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.compile;

import org.jspecify.annotations.NullMarked;
