/**
 * The graphs of reports as those of JGraphT.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.reports.graph;

import org.jspecify.annotations.NullMarked;
