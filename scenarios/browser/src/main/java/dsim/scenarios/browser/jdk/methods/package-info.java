/**
 * Methods that the compiler for browsers lacks, see {@link dsim.scenarios.browser.jdk}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.browser.jdk.methods;

import org.jspecify.annotations.NullMarked;
