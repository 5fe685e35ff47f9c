/**
 * Connects a command to a cluster.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.cluster;

import org.jspecify.annotations.NullMarked;
