/**
 * Executes scenarios in the simulator, evaluates and records them, and replays records. Independent of wall clocks and of the
 * terminal.
 *
 * <p>{@code ScenarioRun} is the entry point, and returns a {@code RunResult}. The outcome in that result is the verdict of the
 * run for every command.
 */
@NullMarked
package dsim.scenarios.run;

import org.jspecify.annotations.NullMarked;
