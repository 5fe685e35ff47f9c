package dsim.scenarios.cli.option;

import dsim.scenarios.cli.console.Console;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The options of commands that run one scenario many times: the scenario, its overrides, the executor and the report.
public final class ManyRunsOptions {

    /// The most runs of one command.
    public static final long RUNS_MAX = 10_000_000;

    @Parameters(paramLabel = "SCENARIO|FILE", description = "A shipped scenario, a scenario file, or a saved run.")
    private String nameOrFile = "";

    @Mixin
    private ChangeOptions changeOptions = new ChangeOptions();

    @Mixin
    private ExecutorOptions executor = new ExecutorOptions();

    @Mixin
    private ReportOptions files = new ReportOptions();

    /// Checks the options.
    ///
    /// @throws dsim.scenarios.workspace.UsageException if one of them is invalid
    public void check(Console console) {
        files.check(console);
        executor.check(console);
    }

    public String nameOrFile() {
        return nameOrFile;
    }

    public ChangeOptions changes() {
        return changeOptions;
    }

    public ExecutorOptions executor() {
        return executor;
    }

    public ReportOptions files() {
        return files;
    }
}
