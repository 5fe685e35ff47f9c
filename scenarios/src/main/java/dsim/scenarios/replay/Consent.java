package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.CodeUse;

/// Whether the user lets a record start programs or run Java files. Records may come from strangers.
public record Consent(CodeUse codeUse) {

    public static final String OPTION = "--run-programs";

    /// For a command that only reads a scenario, and starts no program.
    public static final Consent NEEDLESS = new Consent(CodeUse.READ);

    public Consent(boolean isGiven) {
        this(isGiven ? CodeUse.RUN : CodeUse.REFUSED);
    }

    public boolean isGiven() {
        return codeUse != CodeUse.REFUSED;
    }

    /// What dsim may do with the code of a file that the user has named as a scenario, which needs no option.
    public CodeUse codeUseOfOwnFile() {
        return codeUse == CodeUse.READ ? CodeUse.READ : CodeUse.RUN;
    }

    /// Whether a saved run of a scenario needs the option, because it runs programs or Java files.
    public static boolean isNeededFor(Scenario scenario) {
        return scenario.hasPrograms() || NodeGroups.areIn(scenario);
    }

    /// The option, if it was given, for a command that repeats this command.
    public ImmutableList<String> arguments() {
        return isGiven() ? ImmutableList.of(OPTION) : ImmutableList.of();
    }

    /// Checks that the programs of a file may run.
    ///
    /// @throws UsageException if not
    public void require(Object file) {
        if (!isGiven()) {
            throw new UsageException("'" + file
                    + "' runs programs with your rights, and the simulator is no sandbox. Read them and the scenario; if you trust them, add "
                    + OPTION);
        }
    }

    /// The arguments that replay a record of a scenario.
    public static ImmutableList<String> replay(String record, Scenario scenario) {
        return isNeededFor(scenario) ? ImmutableList.of("replay", record, OPTION) : ImmutableList.of("replay", record);
    }
}
