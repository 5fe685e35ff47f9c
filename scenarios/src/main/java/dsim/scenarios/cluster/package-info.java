/**
 * Runs on other machines. Knows the cluster only through {@link dsim.scenarios.cluster.Cluster}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cluster;

import org.jspecify.annotations.NullMarked;
