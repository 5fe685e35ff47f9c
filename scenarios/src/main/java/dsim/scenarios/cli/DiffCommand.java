package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Listing;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Status;
import dsim.document.Table;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.record.ComparedMetrics;
import dsim.scenarios.cli.record.Divergence;
import dsim.scenarios.cli.record.NamedRun;
import dsim.scenarios.cli.record.Parting;
import dsim.scenarios.cli.record.ProgramConsent;
import dsim.scenarios.cli.record.ReplayReport;
import dsim.scenarios.cli.record.SavedRuns;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.run.EventText;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.stored.Results;
import dsim.trace.Digest.Checkpoints;
import dsim.trace.EventWindow;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** The number of events shown before the first difference, and from there on. */
    private static final int BEFORE = 3;

    private static final int AFTER = 5;

    private static final int METRICS_MAX = 8;
    private static final int NAMED_MAX = 3;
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

    /** A run, and what distinguishes it from the other. Digest and results of a run that was not repeated are the stored ones. */
    private record Side(
            String title,
            NamedRun run,
            SpaceTimeRecorder diagram,
            RunResult result,
            Optional<Divergence> stored,
            Results results) {

        static Side of(String letter, NamedRun run, List<String> changes) throws IOException {
            SpaceTimeRecorder diagram = run.isLive() ? SpaceTimeRecorder.live() : SpaceTimeRecorder.simulated();
            NamedRun.Execution execution = run.prepareAndRun(diagram::among, diagram);
            RunResult result = execution.result();
            return new Side(
                    letter + ": " + (run.isLive() ? "live " : "")
                            + result.scenario().name() + ", seed "
                            + result.scenario().seed()
                            + changes.stream()
                                    .filter(each -> !each.startsWith(SEED))
                                    .map(each -> ", " + each)
                                    .collect(Collectors.joining()),
                    run,
                    diagram,
                    result,
                    execution.divergence(),
                    execution.divergence().flatMap(Divergence::stored).orElseGet(() -> Results.of(result)));
        }

        String digest() {
            return stored.map(Divergence::digest)
                    .filter(digest -> !digest.isEmpty())
                    .orElseGet(result::digest);
        }

        ImmutableList<TraceEvent> events(long after, long upTo) throws IOException {
            EventWindow window = new EventWindow(after, upTo);
            run.run(window);
            return window.events();
        }
    }

    @Override
    public Integer call() throws IOException {
        files.check(console);
        Overrides both = set.overrides(console, seed.text());
        Overrides changed = both;
        for (String each : change) {
            changed = each.startsWith(SEED) ? changed.withSeed(each.substring(SEED.length())) : changed.withSet(each);
        }
        ScenarioSource source = SavedRuns.source(console, consent);
        Side a = Side.of("A", NamedRun.of(console, source, names.get(0), both, consent), set.values());
        Side b = Side.of(
                "B",
                NamedRun.of(console, source, names.get(names.size() - 1), changed, consent),
                ImmutableList.copyOf(Iterables.concat(set.values(), change)));
        Document report = report(a, b);
        files.print(console, report);
        files.write(report);
        return report.status() == Status.DIVERGED ? ExitCode.DIVERGED : ExitCode.OK;
    }

    private static Document report(Side a, Side b) throws IOException {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        ComparedMetrics compared = ComparedMetrics.of(a.result(), a.results(), b.results());
        sections.add(
                Facts.of("", "", run("a", a), run("b", b)),
                checks(a, b),
                metrics("Metrics that differ", compared.different()));
        ImmutableList<String> warnings = Stream.of(a, b)
                .flatMap(side ->
                        side.stored().map(stored -> stored.warning(side.run().name())).stream())
                .collect(ImmutableList.toImmutableList());
        sections.add(new Paragraphs("warnings", "Warnings", warnings));
        boolean isSame = a.digest().equals(b.digest());
        String summary = isSame
                ? "all events are the same"
                : "the digests differ; run again by this version, both have the same events";
        Answer answer = Answer.of(verdicts(a, b), changedMetrics(compared.different()))
                .showing(metrics("", compared.different().isEmpty() ? List.of() : compared.leading(METRICS_MAX)));
        if (!isSame && !a.result().digest().equals(b.result().digest())) {
            Checkpoints.Span span =
                    a.result().marks().firstDifference(b.result().marks());
            ImmutableList<TraceEvent> inA = a.events(span.after() - BEFORE, span.upTo() + AFTER);
            ImmutableList<TraceEvent> inB = b.events(span.after() - BEFORE, span.upTo() + AFTER);
            Parting parting = Parting.of(inA, inB);
            int at = parting.at();
            long index = Math.max(0, span.after() - BEFORE) + at + 1;
            summary = "the first different event is event " + Numbers.grouped(index);
            sections.add(events("eventsOfA", a, inA, at, AFTER), events("eventsOfB", b, inB, at, AFTER));
            // Real times differ from the first event on, so only the metrics of a live run are worth comparing.
            if (!a.run().isLive() && !b.run().isLive()) {
                answer = Answer.in(List.of(answer, Answer.of(parting.sentence("A", "B"))));
            }
            sections.add(diagram(a, inA, at), diagram(b, inB, at));
        }
        sections.add(answer);
        return Document.of(
                a.title() + "; " + b.title(), isSame ? Status.PASS : Status.DIVERGED, summary, sections.build());
    }

    private static String verdicts(Side a, Side b) {
        Object ofA = a.results().get(Results.Key.of(Results.VERDICT));
        Object ofB = b.results().get(Results.Key.of(Results.VERDICT));
        return ofA.equals(ofB)
                ? "The verdict of both runs is " + ofA + "."
                : "The verdict of A is " + ofA + ", and that of B is " + ofB + ".";
    }

    private static String changedMetrics(List<ComparedMetrics.Pair> different) {
        int more = different.size() - NAMED_MAX;
        return different.isEmpty()
                ? "Every metric has the same value."
                : "They differ in "
                        + different.stream()
                                .limit(NAMED_MAX)
                                .map(ComparedMetrics.Pair::name)
                                .collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + Numbers.counted(more, "other metric") : "") + ".";
    }

    private static Fact run(String key, Side side) {
        return new Fact(
                key,
                side.title(),
                side.results().get(Results.Key.of(Results.VERDICT)) + ", "
                        + Numbers.grouped(
                                side.results().number(Results.Key.of("events")).orElse(0), 0) + " events, digest "
                        + side.digest());
    }

    private static Table checks(Side a, Side b) {
        Table.Builder table = Table.titled(
                "checks", "Checks", Column.words("check", "check"), Column.words("a", "A"), Column.words("b", "B"));
        Sets.union(a.results().values().keySet(), b.results().values().keySet()).stream()
                .filter(Results.Key::isOutcomeOfCheck)
                .forEach(check -> table.row(
                        check.name(), a.results().shown(check), b.results().shown(check)));
        return table.build();
    }

    private static Table metrics(String title, List<ComparedMetrics.Pair> pairs) {
        return Table.of("metrics", title, pairs)
                .words("metric", "", ComparedMetrics.Pair::name)
                .words("", "metric", ComparedMetrics.Pair::label)
                .numbers("a", "A", ComparedMetrics.Pair::a)
                .numbers("b", "B", ComparedMetrics.Pair::b)
                .build();
    }

    private static Listing events(String key, Side side, ImmutableList<TraceEvent> events, int at, int after) {
        List<String> lines = events.stream()
                .map(event -> EventText.columns(event, side.diagram().messageOf(event)))
                .toList();
        return new Listing(key, "Events of " + side.title(), ReplayReport.around(lines, at, after, "event"));
    }

    private static SpaceTime diagram(Side side, ImmutableList<TraceEvent> events, int at) {
        TraceEvent event = events.isEmpty() ? new TraceEvent() : events.get(Math.min(at, events.size() - 1));
        return side.diagram()
                .diagram(side.result())
                .with(
                        side.title(),
                        new SpaceTime.Mark(
                                event.timeNanos(),
                                side.diagram().rowOf(event),
                                true,
                                "≠ first difference",
                                at < events.size() ? EventText.words(event) : "the run has ended"));
    }
}
