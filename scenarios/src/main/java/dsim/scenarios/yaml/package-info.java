/**
 * Text to a tree with positions, and diagnostics that point into the text.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.yaml;

import org.jspecify.annotations.NullMarked;
