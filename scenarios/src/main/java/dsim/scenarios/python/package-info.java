/**
 * Python programs as nodes: their configuration, observations and checks. Nothing here starts a process.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.python;

import org.jspecify.annotations.NullMarked;
