/**
 * The simulator in a page.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.browser;

import org.jspecify.annotations.NullMarked;
