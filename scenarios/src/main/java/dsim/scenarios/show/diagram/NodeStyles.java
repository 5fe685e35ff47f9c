package dsim.scenarios.show.diagram;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dsim.algorithm.Appearance.Meaning;
import dsim.reports.print.SpaceTimePage;
import dsim.scenarios.show.diagram.AppearanceRecorder.Change;
import dsim.scenarios.show.diagram.AppearanceRecorder.Row;
import dsim.scenarios.show.diagram.AppearanceRecorder.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jgrapht.alg.drawing.model.Point2D;

/// The recorded appearances with their colours and places. Nodes have their positions in the scene, and the marks
/// follow them.
final class NodeStyles {

    /// The colours that only tell values apart, such as blocks or terms, in the order of their use. Green is kept for
    /// leaders. Pink and orange come late, because they resemble red.
    private static final ImmutableList<Integer> COLOURS = ImmutableList.of(0, 4, 3, 5, 1);

    /// How a node or a mark looks.
    ///
    /// @param colour of its group; -1 if it has none, or is wrong
    /// @param pointer a position; -1 if there is none
    /// @param place of a mark
    record Look(State state, int colour, int pointer, List<Integer> path, Optional<Point2D> place) {

        boolean isCard() {
            return place.isPresent() && !state.isPlaced() && !state.tables().isEmpty();
        }
    }

    /// A look from an instant on. Within that instant, it begins with one of the [DiagramSteps].
    record Step(long atNanos, int number, Look look) {}

    /// The looks of each node and mark, in the order of time.
    final List<List<Step>> steps = new ArrayList<>();

    /// From this time on, the looks are unknown.
    final OptionalLong endNanos;

    private final NodeNames names;
    private final int nodes;
    private final Map<String, Integer> marks = new HashMap<>();
    private final Map<String, Integer> cellColours = new LinkedHashMap<>();
    private final Map<String, Integer> groupColours = new HashMap<>();

    /// The colours for groups without a meaning. No meaning of this run has one of them.
    private final List<Integer> free = new ArrayList<>(COLOURS);

    /// The free colours, the one that has been out of use for the longest time first.
    private final List<Integer> idle = new ArrayList<>();

    private final Multiset<Integer> used = HashMultiset.create();

    /// The looks of a scene.
    ///
    /// @param nodes the number of nodes that are shown
    NodeStyles(AppearanceRecorder recorded, NodeNames names, int nodes, StageLayout layout) {
        this.names = names;
        this.nodes = nodes;
        this.endNanos = recorded.endNanos;
        for (Change change : recorded.changes) {
            if (!change.state().group().isEmpty()) {
                change.state().meaning().map(NodeStyles::colourOf).ifPresent(free::remove);
            }
            boolean isMark =
                    change.state().isPlaced() || !change.state().tables().isEmpty();
            if (isMark && names.position(change.node()) < 0 && marks.size() < Scene.NODES_MAX) {
                marks.putIfAbsent(change.node(), nodes + marks.size());
            }
        }
        idle.addAll(free);
        while (steps.size() < nodes + marks.size()) {
            steps.add(new ArrayList<>());
        }
        recorded.changes.forEach(change -> add(change, layout));
    }

    /// The last place on the ring of each node and mark.
    static Map<String, Double> turns(AppearanceRecorder recorded, NodeNames names) {
        Map<String, Double> turns = new HashMap<>();
        for (Change change : recorded.changes) {
            change.state().turn().ifPresent(turn -> turns.put(names.of(change.node()), turn));
        }
        return turns;
    }

    private int position(String name) {
        int node = names.position(name);
        return node >= 0 && node < nodes ? node : marks.getOrDefault(name, -1);
    }

    private void add(Change change, StageLayout layout) {
        int position = position(change.node());
        if (position < 0) {
            return;
        }
        State state = change.state();
        List<Step> own = steps.get(position);
        int colour = state.group().isEmpty() || state.isWrong()
                ? -1
                : state.meaning().map(NodeStyles::colourOf).orElseGet(() -> acquire(state.group()));
        if (!own.isEmpty()) {
            release(own.getLast().look().colour());
        }
        Point2D place = state.turn().isPresent() ? layout.onRing(state.turn().getAsDouble()) : layout.middle();
        List<Integer> path = ImmutableList.copyOf(Lists.transform(state.path(), this::position));
        state.row()
                .cells()
                .forEach(text -> cellColours.putIfAbsent(text, COLOURS.get(cellColours.size() % COLOURS.size())));
        own.add(new Step(
                change.atNanos(),
                change.step(),
                new Look(
                        state,
                        colour,
                        position(state.pointer()),
                        path.contains(-1) ? List.of() : path,
                        position < nodes ? Optional.empty() : Optional.of(place))));
    }

    private static Integer colourOf(Meaning meaning) {
        return switch (meaning) {
            case SETTLED -> 0;
            case LEADING -> 2;
            case NOTABLE -> 3;
            case PENDING -> 4;
            case ABSENT -> 5;
        };
    }

    /// A group without a meaning keeps its colour until another one needs it. Only more groups at once than there are
    /// colours share one.
    private int acquire(String group) {
        Integer colour = groupColours.get(group);
        if (colour == null) {
            int next = idle.isEmpty() ? free.get(groupColours.size() % free.size()) : idle.getFirst();
            if (!idle.isEmpty()) {
                groupColours.values().removeIf(each -> each == next);
            }
            groupColours.put(group, next);
            colour = next;
        }
        idle.remove(/* element */ colour);
        used.add(colour);
        return colour;
    }

    private void release(int colour) {
        if (used.remove(colour, 1) == 1) {
            idle.add(colour);
        }
    }

    int colourOfCell(String text) {
        return cellColours.getOrDefault(text, 0);
    }

    /// The different looks, and for each node and mark the times of its changes and the numbers of its looks.
    ImmutableMap<String, Object> json() {
        Map<Look, Integer> numbers = new LinkedHashMap<>();
        List<Object> changes = new ArrayList<>();
        for (List<Step> own : steps) {
            own.forEach(step -> numbers.putIfAbsent(step.look(), numbers.size()));
            changes.add(ImmutableMap.of(
                    "times",
                    own.stream().map(Step::atNanos).toList(),
                    "steps",
                    own.stream().map(Step::number).toList(),
                    "looks",
                    own.stream()
                            .map(step -> numbers.getOrDefault(step.look(), 0))
                            .toList()));
        }
        ImmutableMap.Builder<String, Object> json = ImmutableMap.builder();
        endNanos.ifPresent(nanos -> json.put("end", nanos));
        return json.put("all", numbers.keySet().stream().map(this::json).toList())
                .put("changes", changes)
                .buildOrThrow();
    }

    /// Parts that it does not have are left out.
    private Map<String, Object> json(Look look) {
        State state = look.state();
        Row row = state.row();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("label", state.label());
        if (!state.identifier().isEmpty()) {
            json.put("identifier", state.identifier());
        }
        state.clock()
                .ifPresent(clock ->
                        json.put("clock", ImmutableMap.of("start", clock.startMillis(), "hasDial", clock.hasDial())));
        if (state.percent() > 0) {
            json.put("percent", state.percent());
        }
        if (!state.group().isEmpty()) {
            json.put("group", state.group());
            json.put(state.isWrong() ? "isWrong" : "colour", state.isWrong() ? true : look.colour());
        }
        if (look.pointer() >= 0) {
            json.put("pointer", look.pointer());
        }
        if (!look.path().isEmpty()) {
            json.put("path", look.path());
        }
        if (!state.pathLabels().isEmpty()) {
            json.put("pathLabels", state.pathLabels());
        }
        look.place().ifPresent(at -> {
            json.put("place", Scene.json(at));
            json.put("isCard", look.isCard());
            json.put("isOnRing", state.turn().isPresent());
        });
        if (!state.tables().isEmpty()) {
            json.put("tables", Lists.transform(state.tables(), SpaceTimePage::json));
        }
        if (!row.title().isEmpty()) {
            json.put(
                    "row",
                    ImmutableMap.of(
                            "title", row.title(),
                            "skipped", row.skipped(),
                            "cells", row.cells(),
                            "colours", Lists.transform(row.cells(), this::colourOfCell),
                            "marked", row.marked()));
        }
        return json;
    }
}
