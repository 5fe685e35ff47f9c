/**
 * Programs as nodes, whatever their language: their configuration, observations and checks. Nothing here starts a process.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program;

import org.jspecify.annotations.NullMarked;
