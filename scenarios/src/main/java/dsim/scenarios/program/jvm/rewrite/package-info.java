/**
 * Rewrites the classes of the JDK and of programs, so that they call the runtime in {@code dsim.node}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program.jvm.rewrite;

import org.jspecify.annotations.NullMarked;
