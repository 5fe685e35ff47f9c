package dsim.scenarios.cli.measure;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import dsim.algorithm.MetricDefinition;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Remarks;
import dsim.document.Status;
import dsim.reports.print.MarkdownPrinter;
import dsim.reports.stats.StopRule;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.ProgressLine;
import dsim.scenarios.cli.option.ChangeOptions;
import dsim.scenarios.cli.option.ManyRunsOptions;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.option.UsageErrorHandler;
import dsim.scenarios.cli.output.JournalPlace;
import dsim.scenarios.cli.replay.ProgramConsent;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.grade.roster.StudentList;
import dsim.scenarios.measure.sweep.SweepPlan;
import dsim.scenarios.measure.sweep.SweepPoint;
import dsim.scenarios.measure.sweep.SweepReport;
import dsim.scenarios.measure.sweep.SweepResult;
import dsim.scenarios.measure.sweep.SweepRun;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.SeedRange;
import dsim.scenarios.model.Sweep;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.OldBehaviour;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.advice.IdleInputs;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunExecutor;
import dsim.scenarios.run.seeds.SeedList;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.storage.Journal;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.ValueList;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `sweep`: runs a scenario with many seeds at every point of a grid.
@Command(
        name = "sweep",
        description = "Reports means over many seeds, and can vary settings.",
        footer = ChangeOptions.FOOTER,
        mixinStandardHelpOptions = true)
public final class SweepCommand implements Callable<Integer> {

    private static final String SEEDS = "1..30";
    private static final String SEEDS_WITH_TARGET = "1..1000";
    private static final int POINTS_MAX = 10_000;
    private final Console console;
    private final IdleInputs idle = new IdleInputs();
    private final Supplier<Grid> changed;

    @Option(
            names = "--vary",
            paramLabel = "PATH=A,B,C",
            description =
                    "Runs with each of these values, such as nodes.p.count=4,8,16 (default: those in the file). Several"
                            + " options make a grid. --nodes, --loss, --latency and parameters also take such lists.")
    private List<String> vary = new ArrayList<>();

    @Mixin
    private SharedOption seeds = SharedOption.seeds(
            "Seeds at each point, such as 5..8; 100 means 1..100 (default: those in the file, or " + SEEDS + ").");

    @Option(
            names = "--seeds-from",
            paramLabel = "FILE",
            description = "File with a seed in each line, such as a CSV file of students with su:1234567.")
    private Optional<String> seedsFrom = Optional.empty();

    @Option(
            names = "--column",
            paramLabel = "NAME|N",
            description = "The column of --seeds-from, by name or number from 1.")
    private Optional<String> column = Optional.empty();

    @Option(
            names = "--until-width",
            paramLabel = "METRIC=W",
            description =
                    "Stops at a point, after at least 10 runs, once the 95 %% interval of the metric's mean is within"
                            + " ± W: a number, or a share such as 5%%. --seeds is the maximum (default: 1..1000).")
    private Optional<String> untilWidth = Optional.empty();

    @Option(names = "--until", paramLabel = "TIME", description = "Stops each run at this virtual time.")
    private Optional<String> until = Optional.empty();

    @Option(names = "--fresh", description = "Repeats all runs, even finished ones.")
    private boolean fresh;

    @Mixin
    private ManyRunsOptions options = new ManyRunsOptions();

    @Mixin
    private MarkdownOption markdown = new MarkdownOption();

    /// What is left untested at any point of the grid.
    private Untested untested = Untested.NOTHING;

    @Mixin
    private ProgramConsent consent = new ProgramConsent();

    public SweepCommand(Console console) {
        this.console = console;
        this.changed = Suppliers.memoize(() -> options.changes()
                .grid(
                        console,
                        new Resolver(console, consent.get())
                                .scenario(options.nameOrFile())
                                .withEnd(until)));
    }

    @Override
    public Integer call() throws InterruptedException {
        markdown.check(options.files());
        options.check(console);
        until.ifPresent(text -> OptionValues.duration("--until", text));
        try (ProgressLine progress = ProgressLine.ticking(console, "runs")) {
            return execute(plan(changed.get().common()), progress);
        }
    }

    // ---- plan

    private SweepPlan plan(Scenario scenario) {
        ImmutableMap<String, ImmutableList<String>> varied =
                changed.get().varied(varied(), scenario.sweep().map(Sweep::vary).orElse(ImmutableMap.of()));
        ImmutableList<ImmutableMap<String, String>> grid = grid(varied);
        SeedList all = seeds(scenario);
        if (all.size() > ManyRunsOptions.RUNS_MAX / grid.size()) {
            throw new UsageException(all.size() + " seeds at " + grid.size() + " points exceed the limit of "
                    + ManyRunsOptions.RUNS_MAX + " runs");
        }
        ImmutableList.Builder<SweepPoint> points = ImmutableList.builder();
        for (ImmutableMap<String, String> values : grid) {
            Request point = changed.get().at(values);
            ParseResult reading = changed.get().valid(point);
            Scenario there = point.scenario(reading);
            point.warnOfEarlyEnd(reading);
            idle.overridden(point.allEdits(), reading.definition().orElseThrow());
            point.end().ifPresent(end -> idle.cutOff(point.allEdits(), reading.orThrow(), end, "--until"));
            untested = untested.and(PlannedFaultsOnly.untestedIn(reading));

            points.add(
                    new SweepPoint(values, there, reading.definition().orElseThrow(), PlannedFaultsOnly.of(reading)));
        }
        return new SweepPlan(points.build(), all, target(scenario, all.size()));
    }

    private ImmutableMap<String, ImmutableList<String>> varied() {
        Map<String, ImmutableList<String>> varied = new LinkedHashMap<>();
        for (String each : vary) {
            int equals = each.indexOf('=');
            String path = equals < 0 ? each : each.substring(0, equals).strip();
            if (equals < 1) {
                throw new UsageException("--vary " + each + ": expected PATH=VALUE,..., such as nodes.p.count=4,8,16");
            } else if (path.equals("seed")) {
                throw new UsageException("--vary " + each + ": use --seeds to vary the seed");
            } else if (path.matches("(use|sweep|scenario|format)([.\\[].*)?")) {
                throw new UsageException("--vary " + each + ": '" + path + "' cannot be varied in a sweep");
            } else if (varied.containsKey(path)) {
                throw new UsageException("--vary " + each + ": '" + path + "' is varied twice");
            }
            varied.put(path, values(each, each.substring(equals + 1)));
        }
        return ImmutableMap.copyOf(varied);
    }

    private static ImmutableList<String> values(String vary, String text) {
        ImmutableList<String> values = ValueList.split(text);
        if (values.isEmpty() || values.contains("")) {
            throw new UsageException("--vary " + vary + ": missing value or bracket");
        }
        values.stream()
                .filter(value -> Collections.frequency(values, value) > 1)
                .findFirst()
                .ifPresent(value -> {
                    throw new UsageException("--vary " + vary + ": " + value + " is a duplicate value");
                });
        return values;
    }

    private static ImmutableList<ImmutableMap<String, String>> grid(
            ImmutableMap<String, ImmutableList<String>> varied) {
        if (varied.values().stream().mapToLong(List::size).reduce(1, LongMath::saturatedMultiply) > POINTS_MAX) {
            throw new UsageException("the grid exceeds the limit of " + POINTS_MAX + " points");
        }
        return SweepPlan.grid(varied);
    }

    private SeedList seeds(Scenario scenario) {
        if (seedsFrom.isPresent()) {
            if (seeds.text().isPresent()) {
                throw new UsageException("--seeds cannot be combined with --seeds-from");
            }
            StudentList students = StudentList.read(console, seedsFrom.get(), column);
            console.report("read " + seedsFrom.get() + ": " + students.summary());
            return SeedList.of(students.seeds());
        } else if (column.isPresent()) {
            throw new UsageException("--column requires --seeds-from");
        }
        SeedRange range = seeds.text()
                .map(text -> OptionValues.seeds(text, Long.MAX_VALUE))
                .or(() -> scenario.sweep().flatMap(Sweep::seeds))
                .orElse(SeedRange.parse(untilWidth.isPresent() ? SEEDS_WITH_TARGET : SEEDS));
        return SeedList.range(range.first(), range.size());
    }

    private Optional<SweepPlan.Target> target(Scenario scenario, long seedCount) {
        return untilWidth.map(text -> {
            int equals = text.lastIndexOf('=');
            if (equals < 1) {
                throw new UsageException("--until-width " + text + ": expected METRIC=WIDTH, such as messages.sent=5%");
            }
            String metric = text.substring(0, equals);
            requireKnown(metric, scenario);
            if (seedCount < StopRule.RUNS_MIN) {
                throw new UsageException(
                        "--until-width needs at least " + StopRule.RUNS_MIN + " seeds, not " + seedCount);
            }
            return new SweepPlan.Target(metric, rule(text, text.substring(equals + 1), seedCount));
        });
    }

    private static void requireKnown(String metric, Scenario scenario) {
        ImmutableSet<String> known = Stream.of(
                        RunMetrics.ALL.stream(),
                        scenario.algorithms().stream().flatMap(algorithm -> algorithm.metrics().stream()),
                        scenario.measures().stream())
                .flatMap(measures -> measures)
                .map(MetricDefinition::name)
                .collect(ImmutableSet.toImmutableSet());
        if (known.stream().noneMatch(name -> metric.equals(name) || metric.startsWith(name + "."))) {
            throw new UsageException("unknown metric '" + metric + "'" + UsageErrorHandler.meant(metric, known));
        }
    }

    private static StopRule rule(String text, String width, long seedCount) {
        boolean isShare = width.endsWith("%");
        double value;
        try {
            value = ValueTypes.NUMBER.parse(isShare ? width.substring(0, width.length() - 1) : width);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--until-width " + text + ": " + e.getMessage());
        }
        if (!(value > 0)) {
            throw new UsageException("--until-width " + text + ": the width must be positive");
        }
        return new StopRule(isShare ? value / 100 : value, isShare, (int) Math.min(Integer.MAX_VALUE, seedCount));
    }

    // ---- runs

    private int execute(SweepPlan plan, ProgressLine progress) throws InterruptedException {
        JournalPlace place =
                JournalPlace.open(console, plan.points().getFirst().scenario().name(), arguments(), fresh);
        return place.during(
                console, interruption -> execute(plan, place.journal(), place.path(), progress, interruption));
    }

    private int execute(SweepPlan plan, Journal journal, Path path, ProgressLine progress, Interruption interruption)
            throws InterruptedException {
        SweepResult result;
        long kept = plan.target().isPresent()
                ? 0
                : journal.count(plan.points().stream().map(point -> point.keyIn(journal)), plan.seeds());
        if (kept > 0) {
            console.report(kept + " of " + plan.runs() + " runs are reused from " + path + "; --fresh repeats them");
        }
        try (RunExecutor runs =
                options.executor().open(console, plan.points().getFirst().scenario(), interruption)) {
            progress.begin(plan.runs());
            result = SweepRun.of(plan, runs, journal, new SweepRun.Watch(interruption::isWanted, progress::step));
        }
        SweepPoint first = plan.points().getFirst();
        SweepReport report = new SweepReport(
                result,
                changed.get().facts(first.settings()),
                !vary.isEmpty() || changed.get().varies(),
                this::again);
        Remarks oldBehaviour = OldBehaviour.of(changed.get().at(first.settings()), first.scenario())
                .map(old -> Remarks.of(Answer.of(old.sentences().toArray(String[]::new))))
                .orElse(Remarks.NONE);
        Document document = report.edits(changed.get().request().allEdits())
                .document(Remarks.of(idle.answer()).and(untested.remarks()).and(oldBehaviour));
        progress.close();
        print(document, result, path);
        Optional<String> unknown = result.isComplete() ? result.unknownPart() : Optional.empty();
        if (unknown.isPresent()) { // after the report, so that a slip does not cost the other results
            console.report("measure: " + unknown.get());
            return document.status() == Status.FAIL ? ExitCode.of(Status.FAIL) : ExitCode.USAGE;
        }
        return interruption.isWanted() ? ExitCode.INTERRUPTED : ExitCode.of(document.status());
    }

    private void print(Document document, SweepResult result, Path path) {
        if (markdown.isGiven()) {
            console.out().print(MarkdownPrinter.print(document));
        } else {
            options.files().print(console, document);
        }
        if (result.isComplete()) {
            options.files()
                    .write(document.withNext(Iterables.concat(
                            document.next(), List.of(console.call().with(arguments())))));
        } else {
            console.report("interrupted; finished runs are kept in " + path + "; run the same command to continue"
                    + (options.files().isAsked() ? "; no report was written" : ""));
        }
    }

    /// The command that reproduces one run.
    private dsim.document.Command again(String seed, List<String> settings) {
        Request request = changed.get().request();
        return console.call()
                .with(ImmutableList.<String>builder()
                        .add("run", options.nameOrFile())
                        .addAll(changed.get().argumentsBefore(settings))
                        .addAll(consent.get().arguments())
                        .addAll(request.with(Lists.transform(settings, Edit::set))
                                .argumentsOfEnd())
                        .add("--seed", seed)
                        .addAll(changed.get().argumentsOf(settings))
                        .build());
    }

    private ImmutableList<String> arguments() {
        ImmutableList.Builder<String> arguments = ImmutableList.builder();
        arguments.add("sweep", options.nameOrFile());
        vary.forEach(given -> arguments.add("--vary", given));
        seeds.text().ifPresent(given -> arguments.add("--seeds", given));
        seedsFrom.ifPresent(given -> arguments.add("--seeds-from", given));
        column.ifPresent(given -> arguments.add("--column", given));
        untilWidth.ifPresent(given -> arguments.add("--until-width", given));
        arguments.addAll(changed.get().arguments()).addAll(consent.get().arguments());
        until.ifPresent(given -> arguments.add("--until", given));
        return arguments.build();
    }
}
