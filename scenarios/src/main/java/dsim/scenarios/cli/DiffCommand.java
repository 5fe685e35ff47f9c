package dsim.scenarios.cli;

import dsim.document.Document;
import dsim.document.Status;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.record.ProgramConsent;
import dsim.scenarios.compare.RunDiff;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code diff}: compares two runs, event by event. */
@Command(
        name = "diff",
        description = "Compares the events, checks and metrics of two runs.",
        mixinStandardHelpOptions = true)
final class DiffCommand implements Callable<Integer> {

    private static final String SEED = "seed=";

    private final Console console;

    @Parameters(
            arity = "1..2",
            paramLabel = "RUN",
            description = "Two runs, each a record, a recording or a scenario. With --change, one run is enough.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private SharedOption seed = SharedOption.seed("The seed of both scenarios.");

    @Mixin
    private SetOption set = new SetOption();

    @Option(
            names = "--change",
            paramLabel = "PATH=VALUE",
            description = "Overrides a value of the second scenario only, such as seed=5.")
    private List<String> change = new ArrayList<>();

    @Mixin
    private ReportOptions files = new ReportOptions();

    @Mixin
    private ProgramConsent consent = new ProgramConsent();

    DiffCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        files.check(console);
        Resolver resolver = new Resolver(console, consent.get());
        Request a = resolver.run(names.get(0)).with(set.edits()).withSeed(seed.text());
        Request b = resolver.run(names.get(names.size() - 1)).with(set.edits()).withSeed(seed.text());
        for (String each : change) {
            b = each.startsWith(SEED) ? b.withSeed(Optional.of(each.substring(SEED.length()))) : b.with(Edit.set(each));
        }
        Document report = RunDiff.of(resolver, a, b);
        files.print(console, report);
        files.write(report);
        return report.status() == Status.DIVERGED ? ExitCode.DIVERGED : ExitCode.OK;
    }
}
