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
import dsim.document.Value;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.record.Divergence;
import dsim.scenarios.cli.record.NamedRun;
import dsim.scenarios.cli.record.ProgramConsent;
import dsim.scenarios.cli.record.ReplayReport;
import dsim.scenarios.cli.record.SavedRuns;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.run.EventText;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.stored.Results;
import dsim.trace.Digest.Checkpoints;
import dsim.trace.EventWindow;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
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

    private static final String SEED = "seed=";

    private final Console console;

    @Parameters(
            arity = "1..2",
            paramLabel = "RUN",
            description = "Two runs, each a record, a recording or a scenario. With --change, one scenario is enough.")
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
        sections.add(Facts.of("", "", run("a", a), run("b", b)), checks(a, b), metrics(a, b));
        ImmutableList<String> warnings = Stream.of(a, b)
                .flatMap(side ->
                        side.stored().map(stored -> stored.warning(side.run().name())).stream())
                .collect(ImmutableList.toImmutableList());
        sections.add(new Paragraphs("warnings", "Warnings", warnings));
        boolean isSame = a.digest().equals(b.digest());
        String summary = isSame
                ? "all events are the same"
                : "the digests differ; run again by this version, both have the same events";
        Answer answer = Answer.of(verdicts(a, b), changedMetrics(a, b));
        if (!isSame && !a.result().digest().equals(b.result().digest())) {
            Checkpoints.Span span =
                    a.result().marks().firstDifference(b.result().marks());
            ImmutableList<TraceEvent> inA = a.events(span.after() - BEFORE, span.upTo() + AFTER);
            ImmutableList<TraceEvent> inB = b.events(span.after() - BEFORE, span.upTo() + AFTER);
            int at = 0;
            while (at < Math.min(inA.size(), inB.size()) && words(inA.get(at)).equals(words(inB.get(at)))) {
                at++;
            }
            long index = Math.max(0, span.after() - BEFORE) + at + 1;
            summary = "the first different event is event " + Numbers.grouped(index);
            sections.add(events("eventsOfA", a, inA, at, AFTER), events("eventsOfB", b, inB, at, AFTER));
            // Real times differ from the first event on, so only the metrics of a live run are worth comparing.
            answer = a.run().isLive() || b.run().isLive()
                    ? answer.showing(metrics(a, b))
                    : answer.showing(fewEvents(a, inA, at), fewEvents(b, inB, at));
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

    private static String changedMetrics(Side a, Side b) {
        int count = metrics(a, b).rows().size();
        return count == 0
                ? "Every metric has the same value."
                : "They differ in " + Numbers.counted(count, "metric") + ".";
    }

    private static String words(TraceEvent event) {
        return EventText.json(event);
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

    private static Table metrics(Side a, Side b) {
        Table.Builder table = Table.titled(
                "metrics",
                "Metrics that differ",
                Column.words("metric", "metric"),
                Column.numbers("a", "A", ""),
                Column.numbers("b", "B", ""));
        a.result().metrics().forEach((name, measured) -> {
            Results.Key key = new Results.Key(Results.METRICS, name, Results.VALUE);
            OptionalDouble ofA = a.results().number(key);
            OptionalDouble ofB = b.results().number(key);
            if (a.results().values().containsKey(key) && b.results().values().containsKey(key) && !ofA.equals(ofB)) {
                table.row(name, number(ofA, measured), number(ofB, measured));
            }
        });
        return table.build();
    }

    private static Value number(OptionalDouble value, Measured metric) {
        return value.isPresent()
                ? new Value.Quantity(
                        value.getAsDouble(),
                        value.getAsDouble() % 1 == 0 ? 0 : 3,
                        metric.unit().symbol())
                : Value.NONE;
    }

    private static Listing events(String key, Side side, ImmutableList<TraceEvent> events, int at, int after) {
        List<String> lines = events.stream()
                .map(event -> EventText.columns(event, side.diagram().messageOf(event)))
                .toList();
        return new Listing(key, "Events of " + side.title(), ReplayReport.around(lines, at, after, "event"));
    }

    /** For the short form: the different event, the one before it, and the one after it. */
    private static Listing fewEvents(Side side, ImmutableList<TraceEvent> events, int at) {
        int from = Math.max(0, at - 1);
        return events("", side, events.subList(from, events.size()), at - from, 2);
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
