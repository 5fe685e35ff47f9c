package dsim.scenarios.cli.option;

import dsim.scenarios.cli.console.UsageException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option for the number of parallel jobs. It does not affect the results. */
public final class Jobs {

    private static final int MOST = 1024;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel jobs (default: CPU count; twice that for programs).")
    private Optional<Integer> asked = Optional.empty();

    /**
     * The number of parallel jobs.
     *
     * @throws UsageException if it is invalid
     */
    public int count() {
        return count(false);
    }

    /**
     * The number of parallel runs of a scenario. A run of programs often waits for one of their processes, so a processor has
     * room for two.
     *
     * @throws UsageException if it is invalid
     */
    public int count(boolean hasPrograms) {
        asked.filter(jobs -> jobs < 1 || jobs > MOST).ifPresent(jobs -> {
            throw new UsageException("--jobs " + jobs + ": 1 to " + MOST);
        });
        return asked.orElseGet(() -> Runtime.getRuntime().availableProcessors() * (hasPrograms ? 2 : 1));
    }
}
