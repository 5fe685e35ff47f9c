/**
 * The life of the process of a node, which joins the parts of the runtime.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.node.start;

import org.jspecify.annotations.NullMarked;
