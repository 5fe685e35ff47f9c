package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;

/** Whether the user lets a record start programs. Records may come from strangers. */
public record Consent(boolean isGiven) {

    public static final String OPTION = "--run-programs";

    /** For a command that only reads a scenario, and starts no program. */
    public static final Consent NEEDLESS = new Consent(true);

    /** The option, if it was given, for a command that repeats this command. */
    public ImmutableList<String> arguments() {
        return isGiven ? ImmutableList.of(OPTION) : ImmutableList.of();
    }

    /**
     * Checks that the programs of a file may run.
     *
     * @throws UsageException if not
     */
    public void require(Object file) {
        if (!isGiven) {
            throw new UsageException("'" + file
                    + "' runs programs with your rights, and the simulator is no sandbox. Read them and the scenario; if you trust them, add "
                    + OPTION);
        }
    }

    /** The arguments that replay a record of a scenario. */
    public static ImmutableList<String> replay(String record, Scenario scenario) {
        return scenario.hasPrograms() ? ImmutableList.of("replay", record, OPTION) : ImmutableList.of("replay", record);
    }
}
