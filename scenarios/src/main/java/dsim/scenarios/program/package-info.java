/**
 * Programs as nodes, whatever their language: their configuration, observations and checks. Nothing here starts a process.
 *
 * <p>{@code ProgramSettings} contains the keys of a group, and {@code Watch} turns lines and messages into facts. A run reaches
 * the processes only through the interface {@code Programs}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program;

import org.jspecify.annotations.NullMarked;
