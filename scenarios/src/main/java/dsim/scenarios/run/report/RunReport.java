package dsim.scenarios.run.report;

import java.util.function.Predicate;
import dsim.scenarios.run.Warning;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithm.advice.AdvisingObserver.FoundNumber;
import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Chart;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Failure;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Presentation;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Status;
import dsim.document.Timeline;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.yaml.TreePath;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Builds the report of one run, simulated or live: question, timeline, checks and metrics.
public final class RunReport {

    private final RunResult result;
    private final Scenario scenario;
    private World world = World.SIMULATED;

    private boolean areOverridesKnown = true;
    private boolean hasSeedInTitle = true;
    private Optional<String> unreachable = Optional.empty();
    private Optional<Long> wallMillis = Optional.empty();
    private ImmutableList<Fact> overrides = ImmutableList.of();
    private Optional<List<Edit>> edits = Optional.empty();
    private ImmutableList<Section> charts = ImmutableList.of();
    private ImmutableList<Section> figures = ImmutableList.of();
    private ImmutableList<Section> sections = ImmutableList.of();
    private ImmutableList<FoundNumber> foundNumbers = ImmutableList.of();
    private boolean hasEarlierResult;
    private Optional<SpaceTime> diagram = Optional.empty();
    private final List<Fact> facts = new ArrayList<>();
    private final List<Warning> warnings;
    private final List<Command> next = new ArrayList<>();

    /// The kind of host on which a run took place.
    public enum World {
        SIMULATED("", "virtual"),
        LIVE("LIVE ", "real"),
        LIVE_REPLAY("LIVE REPLAY ", "recorded");

        private final String mark;
        private final String time;

        World(String mark, String time) {
            this.mark = mark;
            this.time = time;
        }
    }

    /// The report of a run in the simulator, unless [#in] names another place.
    public RunReport(RunResult result) {
        this.result = result;
        this.scenario = result.scenario();
        this.warnings = new ArrayList<>(result.limitations());
    }

    /// Sets where the run took place.
    public RunReport in(World place) {
        world = place;
        return this;
    }

    /// Leaves the seed out of the title.
    public RunReport withoutSeedInTitle() {
        hasSeedInTitle = false;
        return this;
    }

    /// States that the remote peer was unreachable, and why. Such a run has not passed.
    public RunReport unreachable(Optional<String> why) {
        unreachable = why;
        return this;
    }

    /// Adds the wall-clock duration of the run. Without it, equal runs give equal reports.
    public RunReport wallMillis(long millis) {
        wallMillis = Optional.of(millis);
        return this;
    }

    /// Adds the values that override the scenario file, such as `30%` for `network.loss`.
    public RunReport overrides(ImmutableList<Fact> values) {
        overrides = values;
        return this;
    }

    /// Adds the edits behind the overrides, so that the report shows them as the user has typed them.
    public RunReport edits(List<Edit> all) {
        edits = Optional.of(all);
        return this;
    }

    /// States that the scenario may have been changed, so that its question does not head the report.
    public RunReport unknownOverrides() {
        areOverridesKnown = false;
        return this;
    }

    /// Adds charts of what a timeline has observed.
    public RunReport charts(RunTimeline timeline) {
        return charts(timeline, UnaryOperator.identity());
    }

    /// Adds charts in which a function names the addresses of other programs.
    public RunReport charts(RunTimeline timeline, UnaryOperator<String> names) {
        RunCharts drawn = new RunCharts(result, timeline);
        charts = drawn.sections();
        figures = drawn.figures(names);
        return this;
    }

    /// Adds the events that the player and the space-time diagram show, at the top of a page.
    public RunReport diagram(Optional<SpaceTime> drawn) {
        diagram = drawn;
        return this;
    }

    /// Adds sections after the algorithms' sections.
    public RunReport sections(ImmutableList<Section> more) {
        sections = more;
        return this;
    }

    /// Adds what the observer of a live command knows beside its sections.
    public RunReport findingsOf(LiveObserver observer) {
        if (observer instanceof AdvisingObserver adviser) {
            foundNumbers = adviser.foundNumbers();
            hasEarlierResult = adviser.hasEarlierResult();
        }
        return this;
    }

    /// Adds warnings about the scenario's files to the run's warnings.
    public RunReport warnings(List<String> sentences) {
        warnings.addAll(0, Warning.others(sentences));
        return this;
    }

    /// Adds a fact to those at the end.
    public RunReport fact(Fact fact) {
        facts.add(fact);
        return this;
    }

    public RunReport next(Command command) {
        next.add(command);
        return this;
    }

    public Document document() {
        ReportVerdict verdict = new ReportVerdict(result, unreachable);
        ReportMetrics metrics = new ReportMetrics(result, world);
        return new Document(
                title(),
                verdict.status(),
                verdict.summary(),
                sectionsInOrder(metrics),
                Optional.of(metrics.data(foundNumbers)),
                ImmutableList.copyOf(next),
                Optional.empty(),
                presentation(metrics, verdict.status()));
    }

    private Presentation presentation(ReportMetrics metrics, Status status) {
        Presentation ofFigures =
                Presentation.PLAIN.withMainFigures(Iterables.concat(result.sections(), sections, figures));
        Optional<Verdict> failed = FailureStory.firstFailure(result);
        if (status == Status.FAIL && failed.isPresent()) {
            ofFigures = ofFigures.withFailure(
                    new Failure(failed.get().name(), failed.get().atNanos()));
        }
        if (showsWarnings() && result.outcome() != Status.PASS) {
 ofFigures = ofFigures.withShortWarnings(warnings(warning -> !warning.isSymptom()));
 }
 boolean hasUselessAnswer = unreachable.isPresent() && metrics.hasReceived() && !hasEarlierResult;
        return hasUselessAnswer ? ofFigures.withAnsweringPartner() : ofFigures;
    }

    private ImmutableList<Section> sectionsInOrder(ReportMetrics metrics) {
        ReportSections own = new ReportSections(result, sections, diagram);
        ReportChecks checks = new ReportChecks(result);
        ReportTimeline timeline = new ReportTimeline(result);
        return ImmutableList.<Section>builder()
                .addAll(own.opening())
                .add(header(), new Facts("overrides", "Overrides", overrides), checks.table())
                .addAll(own.story())
                .addAll(own.topology())
                .addAll(Iterables.filter(charts, Timeline.class))
                .add(timeline.table(own.isPageOfFailure()), timeline.faults())
                .addAll(own.details())
                .add(metrics.facts(), checks.judged())
                .addAll(Iterables.filter(charts, Chart.class))
                .addAll(remarks())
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

    /// The theory and the warnings.
    private List<Section> remarks() {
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
        return new Paragraphs(Paragraphs.WARNINGS, "Warnings", warnings.stream().filter(isShown).map(Warning::text).collect(ImmutableList.toImmutableList()));
    }

    /// The sections that a command has added are its result, unless they contain an answer.
    Answer answer() {
        if (unreachable.isPresent()) {
            return hasEarlierResult ? Answer.in(sections) : Answer.of();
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
        boolean isCut = edits.flatMap(Changes.in(overrides)::until).isPresent();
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
                + (hasSeedInTitle ? ", seed " + scenario.seed().text() : "") + ": " + Numbers.counted(nodes, "node")
                + ", " + RunText.time(result.virtualNanos()) + " of " + world.time + " time";
    }

    /// The question or the expected result. Only JSON contains a text that is known to be outdated.
    private Fact prose(String key, String label, String text) {
        if (!areOverridesKnown) {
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
        edits.map(changes::heading).orElseGet(changes::heading).ifPresent(header::add);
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
        wallMillis.ifPresent(
                millis -> footer.add(new Fact("wallMillis", "run time", new Value.Quantity(millis, 0, "ms"))));
        footer.add(Facts.fact("digest", result.digest()));
        unreachable.ifPresent(_ -> footer.add(new Fact("hasReceived", "", metrics.hasReceived())));
        return Facts.topLevel(footer.addAll(facts).build());
    }
}
