package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Chart;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Failure;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Presentation;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Timeline;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.Warning;
import dsim.scenarios.run.report.Circumstances.Extent;
import dsim.scenarios.run.report.Circumstances.World;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.yaml.TreePath;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the report of one run, simulated, live or replayed: question, timeline, checks and metrics.
public final class RunReport {

    private final RunResult result;
    private final Scenario scenario;
    private final Circumstances circumstances;
    private final World world;
    private final CommandResult command;
    private final Optional<String> unreachable;
    private final ImmutableList<Fact> overrides;
    private final Optional<RunCharts> charts;

    /// The report of an unchanged scenario in the simulator.
    public RunReport(RunResult result) {
        this(result, Circumstances.simulated().build());
    }

    public RunReport(RunResult result, Circumstances circumstances) {
        this.result = result;
        this.scenario = result.scenario();
        this.circumstances = circumstances;
        this.world = circumstances.world();
        this.command = circumstances.command();
        this.unreachable = command.unreachable();
        this.overrides = circumstances.overrides().orElse(ImmutableList.of());
        this.charts =
                circumstances.charts().map(observed -> new RunCharts(result, observed.timeline(), observed.names()));
    }

    /// The status in the report of a run, unless a command has a report of its own.
    public static Status statusOf(RunResult result, Optional<String> unreachable) {
        return new ReportVerdict(result, unreachable).status();
    }

    public Document document() {
        Document body = command.report()
                .map(own -> world == World.LIVE ? own : ReplayedCommand.report(own, ofRun()))
                .orElseGet(this::ofRun);
        boolean isTruncated = circumstances.extent() == Extent.BEGINNING;
        return new Document(
                body.title(),
                isTruncated ? Status.INCONCLUSIVE : result.doubts().qualified(body.status()),
                isTruncated
                        ? "no verdict, because the recording ends at " + RunText.time(result.virtualNanos())
                        : circumstances.remarks().qualified(body.status(), body.summary()),
                withRemarks(body.sections()),
                body.data(),
                ImmutableList.copyOf(Iterables.concat(body.next(), circumstances.next())),
                body.usageError(),
                world == World.SIMULATED ? body.presentation() : withLiveFigures(body));
    }

    /// The figures of a live run follow the figures of its command.
    private Presentation withLiveFigures(Document body) {
        Presentation own = body.presentation();
        return charts.map(drawn -> own.withMainFigures(
                        Iterables.concat(own.mainFigures(), body.sections(), result.sections(), drawn.figures())))
                .orElse(own);
    }

    /// If a command's own report has no answer, its short form still shows all its sections above the remarks.
    private ImmutableList<Section> withRemarks(List<Section> body) {
        List<Section> all = Lists.newArrayList(Iterables.concat(circumstances.opening(), body));
        for (Section remark : circumstances.remarks().sections()) {
            if (remark instanceof Answer && all.stream().noneMatch(Answer.class::isInstance)) {
                all.add(new Answer(ImmutableList.of(), ImmutableList.copyOf(all)));
            }
            all.add(remark);
        }
        return ImmutableList.copyOf(all);
    }

    private Optional<RunCharts> chartsInReport() {
        return charts.filter(_ -> world == World.SIMULATED);
    }

    private Document ofRun() {
        ReportVerdict verdict = new ReportVerdict(result, unreachable);
        ReportMetrics metrics = new ReportMetrics(result, world);
        return new Document(
                title(),
                verdict.status(),
                verdict.summary(),
                sectionsInOrder(metrics),
                Optional.of(metrics.data(command.numbers())),
                ImmutableList.of(),
                Optional.empty(),
                presentation(metrics, verdict.status()));
    }

    private Presentation presentation(ReportMetrics metrics, Status status) {
        ImmutableList<Section> figures =
                chartsInReport().map(RunCharts::figures).orElse(ImmutableList.of());
        Presentation ofFigures =
                Presentation.PLAIN.withMainFigures(Iterables.concat(result.sections(), command.sections(), figures));
        if (circumstances.extent() == Extent.NO_CHECK) {
            ofFigures = ofFigures.withVerdictWord(Status.PASS, "done");
        }
        Optional<Verdict> failed = FailureStory.firstFailure(result);
        if (status == Status.FAIL && failed.isPresent()) {
            ofFigures = ofFigures.withFailure(
                    new Failure(failed.get().name(), failed.get().atNanos()));
        }
        if (showsWarnings() && result.outcome() != Status.PASS) {
            ofFigures = ofFigures.withShortWarnings(warnings(warning -> !warning.isSymptom()));
        }
        boolean hasUselessAnswer = unreachable.isPresent() && metrics.hasReceived() && !command.hasEarlierResult();
        return hasUselessAnswer ? ofFigures.withAnsweringPartner() : ofFigures;
    }

    private ImmutableList<Section> sectionsInOrder(ReportMetrics metrics) {
        ReportSections own = new ReportSections(
                result,
                command.sections(),
                circumstances.diagram(),
                circumstances.edits().orElse(List.of()));
        ImmutableList<Section> drawn = chartsInReport().map(RunCharts::sections).orElse(ImmutableList.of());
        ReportChecks checks = new ReportChecks(result);
        ReportTimeline timeline = new ReportTimeline(result);
        return ImmutableList.<Section>builder()
                .addAll(own.opening())
                .add(header(), new Facts("overrides", "Overrides", overrides), checks.table())
                .addAll(own.story())
                .addAll(own.topology())
                .addAll(Iterables.filter(drawn, Timeline.class))
                .add(timeline.table(own.isPageOfFailure()), timeline.faults())
                .addAll(own.details())
                .add(metrics.facts(), checks.judged())
                .addAll(Iterables.filter(drawn, Chart.class))
                .addAll(theoryAndWarnings())
                .addAll(doubts())
                .add(footer(metrics), Answer.in(List.of(answer(), chosenEnd())))
                .build();
    }

    /// The doubts for JSON. People read each doubt in the place of the number or verdict that it concerns.
    private List<Section> doubts() {
        ImmutableList<String> all =
                ImmutableList.copyOf(Lists.transform(result.doubts().all(), Doubt::withAdvice));
        return all.isEmpty() ? List.of() : List.of(new Value.Fields(() -> ImmutableMap.of("doubts", all)).asSection());
    }

    private List<Section> theoryAndWarnings() {
        List<Section> remarks = new ArrayList<>();
        if (world == World.SIMULATED) {
            remarks.add(new Paragraphs("theory", "Theory", result.theory()));
        }
        if (showsWarnings()) {
            remarks.add(warnings(_ -> true));
        }

        return remarks;
    }

    private boolean showsWarnings() {
        return unreachable.isEmpty()
                && (world == World.SIMULATED || !scenario.claims().isEmpty());
    }

    private Section warnings(Predicate<Warning> isShown) {
        return new Paragraphs(
                Paragraphs.WARNINGS,
                "Warnings",
                Stream.concat(Warning.others(circumstances.warnings()).stream(), result.limitations().stream())
                        .filter(isShown)
                        .map(Warning::text)
                        .collect(ImmutableList.toImmutableList()));
    }

    /// The sections that a command has added are its result, unless they contain an answer.
    private Answer answer() {
        ImmutableList<Section> sections = command.sections();
        if (unreachable.isPresent()) {
            return command.hasEarlierResult() ? Answer.in(sections) : Answer.of();
        }
        boolean showsQuestion = !scenario.question().isEmpty()
                && Changes.in(overrides).heading().isEmpty();
        RunAnswer ofRun = new RunAnswer(result, world != World.SIMULATED, showsQuestion);
        Answer ofCommand = Answer.in(sections);
        if (world != World.SIMULATED && !ofCommand.sentences().isEmpty()) {
            return ofRun.only(ofCommand);
        }
        boolean hasOwnFaults = overrides.stream().anyMatch(change -> TreePath.contains("faults", change.key()));
        Answer answer = ofRun.with(ofCommand, hasOwnFaults);
        return sections.stream().anyMatch(Answer.class::isInstance)
                ? answer
                : answer.showing(sections.stream().filter(RunReport::isShown).toArray(Section[]::new));
    }

    /// A check may fail at the end, or stay untested, only because the user has ended the run early.
    private Answer chosenEnd() {
        boolean isCut =
                circumstances.edits().flatMap(Changes.in(overrides)::until).isPresent();
        boolean isUntested =
                result.outcome() == Status.VACUOUS && result.verdicts().stream().anyMatch(Verdict::isVacuous);
        boolean failsAtEnd =
                FailureStory.firstFailure(result).filter(result::mayChangeLater).isPresent();
        return Answer.of(
                isCut && (failsAtEnd || isUntested)
                        ? "--until ends the run at " + RunText.time(result.virtualNanos())
                                + ", whether or not the nodes have finished."
                        : "");
    }

    private static boolean isShown(Section section) {
        return !section.key().equals(Paragraphs.WARNINGS)
                && (section instanceof Facts || !section.title().isEmpty());
    }

    /// The faults of a run and the changes of its roles in words, by their time in nanoseconds.
    public static ImmutableSortedMap<Long, String> story(RunResult result) {
        return new RunStory(result).moments();
    }

    /// The answer of a simulated run in one line, which begins with the last holders of the roles.
    public static String answerLine(RunResult result) {
        return new RunAnswer(result, /* isLive= */ false, /* showsQuestion= */ false).inOneLine();
    }

    /// All changes of the roles in words, however short, by their time in nanoseconds.
    public static ImmutableSortedMap<Long, String> roleChanges(RunResult result) {
        return new RunStory(result).roleChanges();
    }

    /// Why a run of a scenario may be vacuous, as a clause.
    public static String withoutEffect(Scenario scenario) {
        return "a fault had no effect" + (scenario.claims().isEmpty() ? "" : ", or a check had nothing to judge");
    }

    /// A seed as a number, and as it was written.
    public static Value seed(Seed seed) {
        return new Value.Whole(new BigInteger(seed.toString()), Optional.of(seed.text()));
    }

    private String title() {
        int nodes = scenario.groups().stream().mapToInt(group -> group.size()).sum();
        return world.mark + scenario.name()
                + (circumstances.hasSeedInTitle() ? ", seed " + scenario.seed().text() : "") + ": "
                + Numbers.counted(nodes, "node")
                + ", " + RunText.time(result.virtualNanos()) + " of " + world.time + " time";
    }

    /// The question or the expected result. Only JSON contains a text that is known to be outdated.
    private Fact prose(String key, String label, String text) {
        if (circumstances.overrides().isEmpty()) {
            return new Fact(key, label + ", as written", text);
        }
        return new Fact(key, Changes.in(overrides).outdates(key) ? "" : label, text);
    }

    private Facts header() {
        ImmutableList.Builder<Fact> header = ImmutableList.builder();
        if (world != World.SIMULATED) {
            header.add(new Fact("world", "", world.mark.strip()));
        }
        header.add(new Fact("scenario", "", scenario.name()));
        header.add(new Fact("seed", "", seed(scenario.seed())));
        Changes changes = Changes.in(overrides);
        circumstances.edits().map(changes::heading).orElseGet(changes::heading).ifPresent(header::add);
        if (!scenario.question().isEmpty()) {
            String label = world == World.SIMULATED ? "question" : "question if simulated";
            header.add(prose("question", label, scenario.question()));
        }
        if (!scenario.expected().isEmpty() && world == World.SIMULATED) {
            header.add(prose("expected", "expected", scenario.expected()));
        }
        header.add(new Fact(
                "",
                "nodes",
                scenario.groups().stream()
                        .map(group -> group.name() + " runs " + group.runs())
                        .collect(Collectors.joining(", "))));
        return Facts.topLevel(header.build());
    }

    private Facts footer(ReportMetrics metrics) {
        ImmutableList.Builder<Fact> footer = ImmutableList.builder();
        footer.add(Facts.fact("events", result.events()));
        footer.add(new Fact(
                world == World.SIMULATED ? "virtualNanos" : "realNanos", "", new Value.Time(result.virtualNanos())));
        circumstances
                .wallMillis()
                .ifPresent(
                        millis -> footer.add(new Fact("wallMillis", "run time", new Value.Quantity(millis, 0, "ms"))));
        footer.add(Facts.fact("digest", result.digest()));
        unreachable.ifPresent(_ -> footer.add(new Fact("hasReceived", "", metrics.hasReceived())));
        return Facts.topLevel(footer.addAll(circumstances.facts()).build());
    }
}
