package dsim.scenarios.run;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Property;
import dsim.check.Verdict;
import dsim.document.Column;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.reports.print.PlainText;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells how a simulated run came to its first failure. The timeline lists the first faults, the last faults, changes of roles and facts before the
 * failure, and the operations that the check quotes. The whole report adds the last lines of the involved nodes.
 */
public final class FailureStory {

    private static final String TIMELINE = "story";
    private static final String CONTRADICTION = "contradiction";
    private static final String LINES = "linesBeforeFailure";

    private static final int FIRST_FAULTS_MAX = 4;
    private static final int FAULTS_MAX = 8;
    private static final int LOSSES_MAX = 6;
    private static final int ROLES_MAX = 5;
    private static final int OPERATIONS_MAX = 12;
    private static final int NODES_MAX = 4;
    private static final int FACTS_OF_NODE_MAX = 2;
    private static final int LINES_OF_NODE_MAX = 6;
    private static final int LENGTH_MAX = 200;

    private static final Comparator<Moment> IN_ORDER =
            Comparator.comparingLong(Moment::atNanos).thenComparingLong(Moment::index);

    /**
     * A phrase of the timeline.
     *
     * @param index orders the moments of one instant, as {@link TraceEvent#index()} does
     */
    private record Moment(long atNanos, long index, String words) {
        Moment(TraceEvent event, String words) {
            this(event.timeNanos(), event.index(), words);
        }

        Moment(RunStory.ListedRole role) {
            this(role.atNanos(), role.precedesFault() ? 0 : Long.MAX_VALUE, role.words());
        }
    }

    private final RunResult result;
    private final Verdict failure;
    private final StoryEvents events;
    private final FaultText text;
    private final List<TraceEvent> changes;

    private FailureStory(RunResult result, Verdict failure, StoryEvents events) {
        this.result = result;
        this.failure = failure;
        this.events = events;
        this.text = new FaultText(result.scenario());
        this.changes = events.changesUntil(failure);
    }

    /** The sections for the report of a run; none if no check has failed. */
    static ImmutableList<Section> of(RunResult result, StoryEvents events) {
        return firstFailure(result)
                .map(failure -> new FailureStory(result, failure, events).sections())
                .orElse(ImmutableList.of());
    }

    /** The check that failed first. An interruption of the run does not count. */
    public static Optional<Verdict> firstFailure(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> !verdict.holds() && !verdict.name().equals(ScenarioRun.NOT_STOPPED))
                .min(Comparator.comparingLong(Verdict::atNanos));
    }

    /** The sections of the story in the result of a run. */
    public static List<Section> in(RunResult result) {
        return withKeys(result, TIMELINE, CONTRADICTION, LINES);
    }

    /** The sections of the story that belong into a short answer. */
    public static List<Section> shortFormIn(RunResult result) {
        return withKeys(result, TIMELINE, CONTRADICTION).stream()
                .map(section -> section instanceof Table timeline ? unabridged(timeline) : section)
                .toList();
    }

    /** A short answer leaves out the middle of a long table, where the decisive event may be. It prints all facts. */
    private static Section unabridged(Table timeline) {
        String heading = "time [s]";
        ImmutableList.Builder<Facts.Fact> lines = ImmutableList.builder();
        lines.add(new Facts.Fact("", heading, "event"));
        for (List<Value> row : timeline.rows()) {
            String seconds = Numbers.grouped(((Value.Time) row.get(0)).nanos() / 1e9, 3);
            lines.add(new Facts.Fact("", PlainText.rightAligned(seconds, heading.length()), row.get(1)));
        }
        return new Facts("", timeline.title(), lines.build());
    }

    private static List<Section> withKeys(RunResult result, String... keys) {
        return result.sections().stream()
                .filter(section -> List.of(keys).contains(section.key()))
                .toList();
    }

    private ImmutableList<Section> sections() {
        List<QuotedOperation> quoted = events.quotedBy(failure);
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        timeline(quoted).ifPresent(sections::add);
        Contradiction.among(quoted)
                .ifPresent(sentence ->
                        sections.add(new Paragraphs(CONTRADICTION, "Contradiction", ImmutableList.of(sentence))));
        lastLines().ifPresent(sections::add);
        return sections.build();
    }

    private Optional<Section> timeline(List<QuotedOperation> quoted) {
        List<Moment> moments = new ArrayList<>(latest(
                quoted.stream().map(each -> new Moment(each.begin(), each.words())), OPERATIONS_MAX, "operations"));
        moments.addAll(facts());
        moments.addAll(firstAndLatest(
                Stream.concat(recoveries(), result.ledger().lines().stream().flatMap(this::fault)),
                FIRST_FAULTS_MAX,
                FAULTS_MAX,
                "events of faults"));
        moments.addAll(
                latest(new RunStory(result).listedRoles().stream().map(Moment::new), ROLES_MAX, "changes of roles"));
        moments.addAll(latest(lostData(), LOSSES_MAX, "effects of power losses"));
        moments.sort(IN_ORDER);
        return moments.isEmpty()
                ? Optional.empty()
                : Optional.of(table(TIMELINE, "Before the failure", "event", moments));
    }

    /** The last moments before the failure. One more moment counts the earlier ones. */
    private List<Moment> latest(Stream<Moment> all, int most, String plural) {
        return firstAndLatest(all, 0, most, plural);
    }

    /** Also keeps the first moments, since a check may notice their damage only at the end of the run. */
    private List<Moment> firstAndLatest(Stream<Moment> all, int first, int most, String plural) {
        List<Moment> moments = all.filter(moment -> moment.atNanos <= failure.atNanos())
                .sorted(IN_ORDER)
                .toList();
        int omitted = moments.size() - first - most;
        if (omitted < 2) {
            return moments;
        }
        Moment gap = moments.get(first);
        List<Moment> kept = new ArrayList<>(moments.subList(0, first));
        kept.add(new Moment(gap.atNanos, gap.index, "(from here, " + omitted + " " + plural + " are left out)"));
        kept.addAll(moments.subList(first + omitted, moments.size()));
        return kept;
    }

    /** The beginning of a fault that had an effect, and the end of a fault of links. */
    private Stream<Moment> fault(FaultReport.Line line) {
        if (line.affected() == 0) {
            return Stream.empty();
        }
        long from = line.armedAtNanos().orElseThrow();
        Optional<Moment> end = line.entry()
                .lasting()
                .filter(any -> line.nodes().isEmpty())
                .flatMap(lasting -> eventOf(line, TraceEvent.Kind.FAULT_END, from + lasting.toNanos()))
                .map(event -> new Moment(event, text.endOf(line)));
        long index = eventOf(line, TraceEvent.Kind.FAULT, from)
                .map(TraceEvent::index)
                .orElse(0L);
        return Stream.concat(Stream.of(new Moment(from, index, text.inStory(line))), end.stream());
    }

    private Optional<TraceEvent> eventOf(FaultReport.Line line, TraceEvent.Kind kind, long nanos) {
        return changes.stream()
                .filter(event -> event.kind() == kind
                        && event.timeNanos() == nanos
                        && event.subject().equals(line.entry().text()))
                .findFirst();
    }

    /** The data that power losses have taken. Harmless power losses are listed only if all of them were harmless. */
    private Stream<Moment> lostData() {
        List<TraceEvent> effects = changes.stream()
                .filter(event -> event.subject() instanceof ProgramObservation.Unsynced)
                .toList();
        List<TraceEvent> harmful = effects.stream()
                .filter(event -> !event.subject().equals(ProgramObservation.Unsynced.NOTHING))
                .toList();
        return (harmful.isEmpty() ? effects : harmful)
                .stream().map(event -> new Moment(event, event.node().host() + " " + event.subject()));
    }

    private Stream<Moment> recoveries() {
        Set<Long> plannedRestarts = result.ledger().lines().stream()
                .filter(line -> line.entry().fault().kind() == FaultKind.RESTART && line.affected() > 0)
                .map(line -> line.armedAtNanos().orElseThrow())
                .collect(ImmutableSet.toImmutableSet());
        return Stream.concat(
                byInstant(TraceEvent.Kind.START, "restart").filter(moment -> !plannedRestarts.contains(moment.atNanos)),
                byInstant(TraceEvent.Kind.RESUME, "resume"));
    }

    private Stream<Moment> byInstant(TraceEvent.Kind kind, String verb) {
        Map<Long, List<TraceEvent>> instants = new TreeMap<>();
        for (TraceEvent event : changes) {
            if (event.kind() == kind) {
                instants.computeIfAbsent(event.timeNanos(), any -> new ArrayList<>())
                        .add(event);
            }
        }
        return instants.values().stream()
                .map(same -> new Moment(
                        same.get(0),
                        text.names(same.stream().map(TraceEvent::node).toList()) + " " + verb
                                + (same.size() == 1 ? "s" : "")));
    }

    /** If a fact has caused the failure, only the earlier facts on its topic matter. */
    private List<Moment> facts() {
        Optional<TraceEvent> cause = failure.cause().filter(event -> event.subject() instanceof Property.Event);
        Optional<String> topic =
                cause.flatMap(event -> StoryFact.in(event.subject())).map(StoryFact::topic);
        long last = cause.map(TraceEvent::index).orElse(Long.MAX_VALUE);
        List<TraceEvent> facts = changes.stream()
                .filter(event -> event.index() <= last
                        && StoryFact.in(event.subject())
                                .filter(fact -> topic.map(fact.topic()::equals).orElse(true))
                                .isPresent())
                .toList();
        return lastOfInvolved(
                facts,
                FACTS_OF_NODE_MAX,
                event -> " " + StoryFact.in(event.subject()).orElseThrow().words());
    }

    private Optional<Section> lastLines() {
        List<Moment> lines = lastOfInvolved(
                events.linesUntil(failure),
                LINES_OF_NODE_MAX,
                event -> ": "
                        + ((ProgramObservation.Output) event.subject()).line().replace('\t', ' '));
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(table(LINES, "Last lines before the failure", "line", lines));
    }

    /** The last events of each node that the check names. If it names none, the nodes with the latest events take their place. */
    private List<Moment> lastOfInvolved(List<TraceEvent> all, int most, Function<TraceEvent, String> words) {
        Set<Address> involved = new HashSet<>(failure.involved());
        involved.add(failure.node());
        involved.remove(TraceEvent.noNode());
        Map<Address, Integer> counts = new HashMap<>();
        ImmutableList.Builder<Moment> chosen = ImmutableList.builder();
        for (TraceEvent event : ImmutableList.copyOf(all).reverse()) {
            Address node = event.node();
            boolean isShown = counts.containsKey(node)
                    || counts.size() < NODES_MAX && (involved.isEmpty() || involved.contains(node));
            if (isShown && counts.merge(node, 1, Integer::sum) <= most) {
                chosen.add(new Moment(event, node.host() + words.apply(event)));
            }
        }
        return chosen.build().reverse();
    }

    private static Table table(String key, String title, String column, List<Moment> moments) {
        Table.Builder table = Table.titled(key, title, Column.numbers("at", "time", "s"), Column.words(column, column));
        moments.forEach(
                moment -> table.row(new Value.Time(moment.atNanos), Ascii.truncate(moment.words, LENGTH_MAX, "...")));
        return table.build();
    }
}
