/**
 * What runs, hunts and reports know of programs, whatever their language.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program;

import org.jspecify.annotations.NullMarked;
