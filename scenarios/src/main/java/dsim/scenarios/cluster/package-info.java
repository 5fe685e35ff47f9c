/**
 * Runs on other machines, by way of Apache Spark.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cluster;

import org.jspecify.annotations.NullMarked;
