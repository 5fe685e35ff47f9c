package dsim.scenarios.cli;

import dsim.document.Document;
import dsim.random.Seed;
import dsim.reports.print.HtmlPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Percent;
import dsim.scenarios.cli.console.StatusLine;
import dsim.scenarios.cli.option.Given;
import dsim.scenarios.cli.option.LiveReport;
import dsim.scenarios.cli.option.ManyRunsOptions;
import dsim.scenarios.cli.option.ResultFile;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.diagram.DrawnRun;
import dsim.scenarios.hunt.Hunt;
import dsim.scenarios.hunt.HuntReport;
import dsim.scenarios.hunt.Shrinker;
import dsim.scenarios.hunt.Shrinker.Failing;
import dsim.scenarios.model.Sweep;
import dsim.scenarios.study.RunExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hunt}: searches for a seed with which a scenario fails, and shrinks the scenario. */
@Command(
        name = "hunt",
        description = "Runs a scenario with many seeds until a check fails, and shrinks the failure.",
        mixinStandardHelpOptions = true)
final class HuntCommand implements Callable<Integer> {

    private static final String SEEDS = "1..10000";
    private static final String SEEDS_OF_PROGRAMS = "1..300";
    private static final String ALL_SEEDS = "1.." + ManyRunsOptions.RUNS_MAX;

    private final Console console;

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            description =
                    "Runs all these seeds, such as 1..100, and reports the failure rate; 5 is seed 5 only (default: "
                            + SEEDS + ", for Python " + SEEDS_OF_PROGRAMS + ", until one fails).")
    private Optional<String> seeds = Optional.empty();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Runs as many seeds as possible in this time and reports the failure rate.")
    private Optional<String> time = Optional.empty();

    @Option(
            names = "--faults",
            paramLabel = "SPEC",
            description =
                    "Random faults: 'all', kinds such as crash,loss, or a value for 'chaos:' (default: the file's).")
    private Optional<String> faults = Optional.empty();

    @Option(names = "--no-shrink", description = "Does not shrink the failing scenario.")
    private boolean noShrink;

    @Mixin
    private ManyRunsOptions options = new ManyRunsOptions();

    @Mixin
    private LiveReport live = new LiveReport();

    HuntCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        options.check(console);
        Overrides overrides = new Overrides(options.set(), Optional.of("1"), console.environment());
        for (String spec : faults.stream().toList()) {
            overrides = overrides.withSet("chaos=" + chaos(spec));
        }
        ParseResult reading = new ScenarioSource(console).valid(options.nameOrFile(), overrides);
        live.check(console, reading);
        String usual = reading.orThrow().hasPrograms() ? SEEDS_OF_PROGRAMS : SEEDS;
        Sweep range = Given.seeds(seeds.orElse(time.isPresent() ? ALL_SEEDS : usual), ManyRunsOptions.RUNS_MAX);
        Hunt hunt = new Hunt(
                reading.orThrow(),
                reading.definition().orElseThrow(),
                range.firstSeed(),
                range.seeds(),
                seeds.isEmpty() && time.isEmpty());
        Optional<Duration> atMost = time.map(text -> Given.duration("--for", text));
        try (Interruption interruption = new Interruption(console)) {
            Hunt.Result result;
            try (RunExecutor runs = options.executor().open(console, hunt.scenario(), interruption);
                    Percent progress = new Percent(console, "seeds", range.seeds())) {
                long begun = console.clock().read();
                BooleanSupplier isOver = () -> interruption.isWanted()
                        || atMost.filter(limit -> console.clock().read() - begun > limit.toNanos())
                                .isPresent();
                result = hunt.run(runs, isOver, progress::step);
            }
            HuntReport report = new HuntReport(result);
            result.firstFailing().ifPresent(seed -> pursue(reading.draft().orElseThrow(), seed, report, interruption));
            Document document = report.document(interruption.isWanted());
            options.files().print(console, document);
            options.files().write(document);
            return interruption.isWanted() ? ExitCode.INTERRUPTED : ExitCode.of(document.status());
        }
    }

    /** The value of {@code chaos:} for an argument of {@code --faults}. */
    private static String chaos(String spec) {
        if (spec.contains(":")) {
            return spec.startsWith("{") ? spec : "{" + spec + "}";
        }
        return spec.equals("all") ? "{kinds: []}" : "{kinds: [" + spec + "]}";
    }

    /** Shrinks the scenario that fails with a seed, and writes the result. */
    private void pursue(ScenarioDraft draft, Seed seed, HuntReport report, Interruption interruption) {
        Failing first = Shrinker.explicit(draft, seed);
        Failing smallest = first;
        if (!noShrink) {
            try (StatusLine line = new StatusLine(console, Duration.ofMillis(250))) {
                smallest = Shrinker.shrink(first, interruption, interruption::isWanted, size -> {
                    if (console.isWatched() && line.isDue()) {
                        line.show("shrinking seed " + seed + ": " + size);
                    }
                });
            }
        }
        String name = "hunt-" + first.result().scenario().name() + "-" + seed;
        ResultFile.at(console, Path.of(name + ".yaml")).write(smallest.draft().text());
        Optional<String> neighbour = noShrink ? Optional.empty() : neighbour(smallest, name + "-passes.yaml");
        writePage(name);
        report.smallest(smallest, name + ".yaml", neighbour)
                .next(console.call().with("run", name + ".yaml", "--narrate"));
    }

    private Optional<String> neighbour(Failing smallest, String file) {
        Optional<ScenarioDraft> neighbour = Shrinker.passingNeighbour(smallest);
        neighbour.ifPresent(passing -> ResultFile.at(console, Path.of(file)).write(passing.text()));
        return neighbour.map(passing -> file);
    }

    /** Writes the HTML report of the scenario that has been written. */
    private void writePage(String name) {
        ParseResult reading = new ScenarioSource(console).read(name + ".yaml", Overrides.none());
        Document page = DrawnRun.of(reading.orThrow())
                .report()
                .next(console.call().with("run", name + ".yaml"))
                .document();
        ResultFile.at(console, Path.of(name + ".html")).write(HtmlPrinter.print(page, live.program(console, reading)));
    }
}
