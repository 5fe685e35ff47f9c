package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;
import picocli.CommandLine.Option;

/** The option without which a record starts no program. Records may come from strangers. */
public final class ProgramConsent {

    public static final String OPTION = "--run-programs";

    @Option(
            names = OPTION,
            description = "Allows dsim to run the programs that a record names. They run with your rights.")
    private boolean isGiven;

    /** For a command that only reads a scenario, and starts no program. */
    static ProgramConsent needless() {
        ProgramConsent consent = new ProgramConsent();
        consent.isGiven = true;
        return consent;
    }

    /** The option, if it was given, for a command that repeats this command. */
    public ImmutableList<String> arguments() {
        return isGiven ? ImmutableList.of(OPTION) : ImmutableList.of();
    }

    /**
     * Checks that the programs of a file may run.
     *
     * @throws UsageException if not
     */
    void require(Object file) {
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
