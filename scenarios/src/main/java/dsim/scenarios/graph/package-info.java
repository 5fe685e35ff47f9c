/**
 * Reads the degrees of a graph from a file. {@link dsim.scenarios.graph.GraphFile} recognises the format, and gives the file to the
 * reader of that format.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.graph;

import org.jspecify.annotations.NullMarked;
