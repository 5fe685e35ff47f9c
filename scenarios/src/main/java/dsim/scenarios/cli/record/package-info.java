/**
 * Records of runs: reading, replaying and checking them.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.record;

import org.jspecify.annotations.NullMarked;
