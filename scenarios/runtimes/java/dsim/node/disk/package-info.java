/**
 * The files of a node. The JDK makes its own system calls, with paths that lead to the node's copies.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.node.disk;

import org.jspecify.annotations.NullMarked;
