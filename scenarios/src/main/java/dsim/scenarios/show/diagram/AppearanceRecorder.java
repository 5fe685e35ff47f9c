package dsim.scenarios.show.diagram;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Appearance;
import dsim.algorithm.Sketch;
import dsim.algorithm.TimedAppearances;
import dsim.algorithms.lab.Terms;
import dsim.document.Table;
import dsim.reports.print.PlainText;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Records how the algorithms of a run want its nodes to look, and when that changes.
final class AppearanceRecorder {

    static final int CHANGES_MAX = 100_000;

    /// The most cells in a row. A longer row keeps its last cells.
    static final int CELLS_MAX = 40;

    private static final int LABEL_MAX = 50;
    private static final int TEXT_MAX = 200;

    /// The length up to which the news of one instant are joined.
    private static final int NEWS_MAX = 75;

    private static final String MORE = "; …";

    /// An [Appearance] in which nodes have their names, and texts are safe to show.
    ///
    /// @param percent the share that is filled
    /// @param pointer empty if there is none
    /// @param identifier the text in the circle; empty for the name
    record State(
            String label,
            int percent,
            String group,
            Optional<Appearance.Meaning> meaning,
            boolean isWrong,
            String pointer,
            OptionalDouble turn,
            ImmutableList<String> path,
            ImmutableList<Table> tables,
            ImmutableList<String> pathLabels,
            Row row,
            String identifier,
            Optional<Terms.Clock> clock) {

        /// Whether a mark with this state stands among the nodes. Other marks are cards.
        boolean isPlaced() {
            return turn.isPresent() || !path.isEmpty();
        }
    }

    /// A row of cells; one without a title does not exist.
    ///
    /// @param skipped the number of cells before those that are kept
    record Row(String title, int skipped, ImmutableList<String> cells, int marked) {}

    /// A new state, and the position of the first of the [DiagramSteps] that shows it.
    record Change(long atNanos, int step, String node, State state) {}

    /// The changes of appearance, oldest first.
    final List<Change> changes = new ArrayList<>();

    final LinkRecorder links = new LinkRecorder();
    final DiagramSteps steps = new DiagramSteps();

    /// Includes the sketches for which the steps have no room, since their instants still matter.
    final Set<Long> timesOfSketches = new HashSet<>();

    /// The sentences of each instant.
    final NavigableMap<Long, String> news = new TreeMap<>();

    /// The names of other programs, by their addresses.
    final Map<String, String> names = new HashMap<>();

    /// When the recording ended, if there were too many changes.
    OptionalLong endNanos = OptionalLong.empty();

    private final List<Function<TraceEvent, Map<Address, Appearance>>> sources = new ArrayList<>();
    private final List<TimedAppearances> timedSources = new ArrayList<>();
    private final Set<String> ownNodes = new HashSet<>();
    private Terms terms = Terms.USUAL;

    /// The position in [#changes] of the latest one of each node.
    private final Map<String, Integer> latest = new HashMap<>();

    /// Asks the algorithms of a scenario from now on, unless it has far more nodes than are drawn.
    void listenTo(Scenario scenario) {
        if (scenario.groups().stream().mapToLong(Group::size).sum() > 2 * Scene.NODES_MAX) {
            return;
        }
        scenario.groups().forEach(group -> group.addresses().forEach(node -> ownNodes.add(node.host())));
        Scenario drawn = scenario.withDrawnFaults();
        for (AlgorithmDefinition<?, ?, ?> algorithm : drawn.algorithms()) {
            add(algorithm, drawn);
        }
    }

    /// Takes the identifiers and clocks of the nodes from terms that read each event before this recorder does.
    void follow(Terms ofLab) {
        terms = ofLab;
    }

    /// No longer asks the algorithms, whose pictures assume that they see every node.
    void stopListening() {
        sources.clear();
        timedSources.clear();
    }

    private <C extends Record> void add(AlgorithmDefinition<C, ?, ?> algorithm, Scenario scenario) {
        Function<TraceEvent, Map<Address, Appearance>> source = algorithm.appearances(scenario.deployment(algorithm));
        sources.add(source);
        if (source instanceof TimedAppearances timed) {
            timedSources.add(timed);
        }
    }

    /// Returns an event that stands for the next change that time alone brings about, up to an instant.
    Optional<TraceEvent> tickUntil(long nanos) {
        long next = Long.MAX_VALUE;
        for (TimedAppearances timed : timedSources) {
            next = Math.min(next, timed.nextChangeNanos().orElse(Long.MAX_VALUE));
        }
        return next <= nanos
                ? Optional.of(new TraceEvent().set(TraceEvent.Kind.TIMER, next, TraceEvent.noNode(), ""))
                : Optional.empty();
    }

    /// Records how the picture changes without an event, up to an instant.
    void advanceTo(long nanos) {
        tickUntil(nanos).ifPresent(tick -> on(tick, "", Optional.empty()));
    }

    /// Records how an event changes the picture.
    ///
    /// @param sentence the narration of the event, which makes it a step; may be empty
    /// @param recorded the event in the diagram
    void on(TraceEvent event, String sentence, Optional<RecordedEvent> recorded) {
        List<Map.Entry<Address, Appearance>> changed = endNanos.isPresent() ? List.of() : changesOf(event);
        recordStages(event, changed, sentence.isEmpty() ? recorded : Optional.empty());
        if (!sentence.isEmpty()) {
            String caption = changed.stream()
                    .map(each -> each.getValue().caption())
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse(sentence);
            steps.add(event, caption, recorded, Optional.empty());
        }
        for (Map.Entry<Address, Appearance> each : changed) {
            record(event, each.getKey(), each.getValue());
        }
        if (endNanos.isEmpty() && changes.size() + news.size() > CHANGES_MAX) {
            endNanos = OptionalLong.of(event.timeNanos());
        }
    }

    /// Asks the algorithms how the next event changes the picture, and records nothing.
    List<Map.Entry<Address, Appearance>> changesOf(TraceEvent event) {
        List<Map.Entry<Address, Appearance>> changed = new ArrayList<>();
        if (event.kind() == TraceEvent.Kind.CRASH && latest.containsKey(nameOf(event.node()))) {
            changed.add(Map.entry(event.node(), Appearance.of("")));
        }
        for (Function<TraceEvent, Map<Address, Appearance>> source : sources) {
            Map<Address, Appearance> looks = source.apply(event);
            if (!looks.isEmpty()) {
                looks.forEach((node, appearance) -> changed.add(Map.entry(node, appearance)));
            }
        }
        return changed;
    }

    /// If the narration is silent about an event, the last stage is the event's step, and shows its message.
    private void recordStages(
            TraceEvent event, List<Map.Entry<Address, Appearance>> changed, Optional<RecordedEvent> untold) {
        for (int number = 0; !changed.isEmpty() && !steps.isFull(); number++) {
            Map<Address, Appearance> stage = new LinkedHashMap<>();
            boolean isLast = true;
            for (Map.Entry<Address, Appearance> each : changed) {
                if (number < each.getValue().stages().size()) {
                    stage.put(each.getKey(), each.getValue().stages().get(number));
                    isLast &= number == each.getValue().stages().size() - 1;
                }
            }
            if (stage.isEmpty()) {
                return;
            }
            String caption = stage.values().stream()
                    .map(Appearance::news)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("…");
            Optional<Sketch> sketch = stage.values().stream()
                    .flatMap(look -> look.sketch().stream())
                    .findFirst();
            steps.add(event, Ascii.truncate(caption, TEXT_MAX, "…"), isLast ? untold : Optional.empty(), sketch);
            stage.forEach((node, look) -> record(event, node, look.news("")));
        }
    }

    private void record(TraceEvent event, Address address, Appearance appearance) {
        long nanos = event.timeNanos();
        String node = nameOf(address);
        if (!appearance.name().isEmpty() && !ownNodes.contains(node)) {
            names.put(node, cut(appearance.name(), LABEL_MAX));
        }
        if (!appearance.news().isEmpty()) {
            news.merge(nanos, Ascii.truncate(appearance.news(), TEXT_MAX, "…"), AppearanceRecorder::both);
        }
        if (appearance.stages().stream().anyMatch(stage -> stage.sketch().isPresent())) {
            timesOfSketches.add(nanos);
        }
        links.record(nanos, node, Lists.transform(appearance.links(), this::nameOf));
        Change change = new Change(nanos, steps.showing(event), node, state(address, appearance));
        Integer before = latest.get(node);
        if (before != null
                && changes.get(before).atNanos() == nanos
                && changes.get(before).step() == change.step()) {
            changes.set(before, change);
        } else if (before == null || !changes.get(before).state().equals(change.state())) {
            latest.put(node, changes.size());
            changes.add(change);
        }
    }

    private static String both(String first, String second) {
        if (first.contains(second) || first.endsWith(MORE)) {
            return first;
        } else if (second.startsWith(first + ",")) { // the second sentence continues the first
            return second;
        }
        return first + (first.length() + second.length() < NEWS_MAX ? "; " + second : MORE);
    }

    private State state(Address node, Appearance appearance) {
        List<String> cells = appearance.cells();
        int skipped = Math.max(0, cells.size() - CELLS_MAX);
        return new State(
                cut(appearance.label(), LABEL_MAX),
                (int) (100 * appearance.share() + 1e-9),
                cut(appearance.group(), TEXT_MAX),
                appearance.meaning(),
                appearance.isWrong(),
                appearance.pointer().map(this::nameOf).orElse(""),
                appearance.turn(),
                ImmutableList.copyOf(Lists.transform(appearance.path(), this::nameOf)),
                appearance.tables(),
                ImmutableList.copyOf(Lists.transform(appearance.pathLabels(), text -> cut(text, LABEL_MAX))),
                new Row(
                        cut(appearance.cellsTitle(), TEXT_MAX),
                        skipped,
                        ImmutableList.copyOf(
                                Lists.transform(cells.subList(skipped, cells.size()), text -> cut(text, 4))),
                        appearance.marked()),
                terms.identifierOf(node).orElse(""),
                terms.clockOf(node));
    }

    /// The name of a node, as the diagram shows it. In events, another program has its whole address as its host;
    /// inside of messages it has not.
    String nameOf(Address node) {
        String host = node.host();
        return ownNodes.contains(host) || node.port() == 0 || host.endsWith(":" + node.port()) ? host : node.name();
    }

    private static String cut(String text, int length) {
        return PlainText.escaped(Ascii.truncate(text, length, "…"));
    }
}
