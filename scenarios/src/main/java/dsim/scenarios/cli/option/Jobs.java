package dsim.scenarios.cli.option;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.python.HashMemory;
import dsim.scenarios.workspace.UsageException;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The option for the number of parallel jobs. It does not affect the results.
public final class Jobs {

    private static final int MOST = 1024;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel jobs (default: CPU count; twice that for Python programs).")
    private Optional<Integer> asked = Optional.empty();

    /// The number of parallel jobs.
    ///
    /// @throws UsageException if it is invalid
    public int count() {
        return count(1);
    }

    /// The number of parallel runs of a scenario. A run of Python programs often waits for one of their processes, so a
    /// processor has room for two runs. JVMs compile in the background, and keep the processors busy without that.
    /// There are fewer runs if only those fit into the memory.
    ///
    /// @throws UsageException if it is invalid
    public int count(Scenario scenario) {
        boolean hasJvms = ProgramSettings.anyIn(scenario, program -> program.language() == Language.JAVA);
        return scenario.hasPrograms() ? Math.min(count(hasJvms ? 1 : 2), HashMemory.jobsMax(scenario)) : count();
    }

    private int count(int perProcessor) {
        asked.filter(jobs -> jobs < 1 || jobs > MOST).ifPresent(jobs -> {
            throw new UsageException("--jobs " + jobs + ": 1 to " + MOST);
        });
        return asked.orElseGet(() -> Runtime.getRuntime().availableProcessors() * perProcessor);
    }
}
