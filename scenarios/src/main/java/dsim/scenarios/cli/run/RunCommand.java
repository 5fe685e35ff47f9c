package dsim.scenarios.cli.run;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.LogFormat;
import dsim.scenarios.cli.option.ChangeOptions;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.PlaygroundOption;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.replay.ProgramConsent;
import dsim.scenarios.cli.replay.RunWatchers;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `run`: runs a scenario once. This class reads the arguments. Then [RunSession] simulates the scenario and saves the
/// record, and [RunPresenter] prints the report.
@Command(
        name = "run",
        description = "Runs a scenario once, and reports its checks and costs.",
        footer = ChangeOptions.FOOTER,
        mixinStandardHelpOptions = true)
public final class RunCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "SCENARIO|FILE", description = "A shipped scenario, a scenario file, or a saved run.")
    private String nameOrFile = "";

    @Mixin
    private SharedOption seed = SharedOption.seed("The seed, such as 42, 0x2a or su:1234567.");

    @Mixin
    private ChangeOptions changeOptions = new ChangeOptions();

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Stops at this virtual time and ignores later faults and actions.")
    private Optional<String> until = Optional.empty();

    @Mixin
    private NarrationOptions story = new NarrationOptions();

    @Option(
            names = "--log",
            paramLabel = "columns|json|off",
            defaultValue = "off",
            description =
                    "Logs every event, in columns or as JSON Lines. With --out, JSON goes to events.jsonl in that directory.")
    private LogFormat log = LogFormat.OFF;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory of the run's record (default: a new one in dsim-runs).")
    private Optional<Path> out = Optional.empty();

    @Mixin
    private ReportOptions files = new ReportOptions();

    @Mixin
    private PlaygroundOption live = new PlaygroundOption();

    @Mixin
    private DebugOption debug = new DebugOption();

    @Mixin
    private ProgramConsent consent = new ProgramConsent();

    public RunCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        RunArguments arguments = read();
        RunSession session = new RunSession(console, arguments);
        files.embed(
                live.program(console, arguments.reading(), arguments.request().changes()));
        files.check(console);
        try (RunWatchers watchers = new RunWatchers(console, files, story, arguments.scenario(), /* isLive= */ false)) {
            RunSession.Outcome outcome = session.run(watchers);
            return new RunPresenter(console, arguments, watchers).present(outcome);
        }
    }

    /// Checks the options, and compiles the scenario with the user's changes.
    private RunArguments read() {
        boolean printsEvents = story.isAsked() || log == LogFormat.COLUMNS || RunArguments.printsJsonLog(log, out);
        if (files.isJson() && printsEvents) {
            throw new UsageException("--json cannot be combined with --narrate or --node, or with --log without --out");
        }
        until.ifPresent(text -> OptionValues.duration("--until", text));
        Request unchanged = new Resolver(console, consent.get()).scenario(nameOrFile);
        Request request =
                changeOptions.applyTo(console, unchanged.withSeed(seed.text()).withEnd(until));
        if (live.isAsked() && !files.hasPage()) {
            throw new UsageException("--live is about the HTML report: add --html FILE");
        } else if (live.isAsked() && request.end().isPresent()) {
            throw new UsageException("--until is not part of the scenario that --live shows: use --set stop.at=TIME");
        } else if (seed.text().filter(String::isBlank).isPresent()) {
            throw new UsageException("--seed needs a number such as 42, 0x2a or su:1234567");
        }
        ParseResult reading = request.valid();
        return new RunArguments(
                request, reading, request.scenario(reading), consent.get(), out, log, story, files, debug);
    }
}
