/**
 * Options that several commands share, and the parsers of their values.
 *
 * <p>{@code ScenarioSource} finds the scenario that a command names, {@code InputFile} reads a file within a limit, and
 * {@code ResultFile} writes one. Invalid input ends the command with exit code 2, and a message that says what to write instead.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.option;

import org.jspecify.annotations.NullMarked;
