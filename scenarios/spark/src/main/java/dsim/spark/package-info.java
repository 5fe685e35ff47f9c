/**
 * Sweeps and hunts on Apache Spark.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.spark;

import org.jspecify.annotations.NullMarked;
