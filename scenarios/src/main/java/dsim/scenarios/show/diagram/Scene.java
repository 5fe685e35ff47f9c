package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.lab.Terms;
import dsim.reports.print.PlainText;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Topology;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.trail.Trail;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jgrapht.alg.drawing.model.Point2D;
import org.jgrapht.alg.util.UnionFind;

/// How a recorded run is played, in a page or as an animation: where its nodes stand, what is said when, and how time
/// passes.
final class Scene {

    /// Further nodes are not shown.
    static final int NODES_MAX = 1000;

    /// More systems than these are not set apart.
    private static final int SYSTEMS_MAX = 3;

    final ImmutableList<String> nodes;
    final StageLayout layout;
    final List<Cut> cuts;
    final NodeStyles looks;
    final List<LinkRecorder.Line> lines;
    final Captions captions;

    /// The types of messages that are [routine][dsim.trace.Routine], by their position in the recorder's names.
    final Set<Integer> heartbeats;

    private final long endNanos;
    private final SpaceTimeRecorder recorded;
    private final ImmutableList<Trail.Row> trail;
    private final Optional<Long> onsetNanos;
    private final NodeNames names;
    private final Map<String, String> shownNames = new HashMap<>();
    private final boolean hasPrograms;

    /// The positions of the rows that belong to other processes.
    private final List<Integer> elsewhere;

    /// Whether the links come from the scenario. Otherwise they are an overlay, in which the player looks for rumours.
    private final boolean hasTopology;

    Scene(SpaceTimeRecorder recorded, RunResult result, NodeNames names) {
        this.trail = result.trail();
        this.recorded = recorded;
        this.onsetNanos = recorded.onset.of(result);
        this.names = names;
        Terms terms = Labs.termsOf(result.scenario());
        result.scenario().nodes().limit(NODES_MAX).forEach(node -> shownNames.put(node.host(), terms.nameOf(node)));
        this.hasPrograms = result.scenario().hasPrograms();
        Set<String> planned = result.scenario().nodes().map(Address::host).collect(ImmutableSet.toImmutableSet());
        this.elsewhere = IntStream.range(0, names.all.size())
                .filter(row -> recorded.isElsewhere(names.all.get(row), planned))
                .boxed()
                .toList();
        this.hasTopology = result.scenario().network().topology() != Topology.Shape.COMPLETE;
        this.nodes = names.all.subList(0, Math.min(NODES_MAX, names.all.size()));
        this.layout = new StageLayout(nodes, systems(result), NodeStyles.turns(recorded.appearances, names), result);
        this.cuts = Cut.of(result);
        this.looks = new NodeStyles(recorded.appearances, names, nodes.size(), layout);
        this.lines = recorded.appearances.links.lines(names, nodes.size(), layout);
        this.captions = new Captions(recorded, result, cuts);
        this.heartbeats = heartbeats();
        this.endNanos = result.virtualNanos();
    }

    /// The pace of the run. Without highlights, it hurries nowhere.
    Pace pace(Set<Long> highlights) {
        return new Pace(flights(), captions.listed().keySet(), highlights, endNanos);
    }

    /// The times of the sketches, of the story and of a failure's trail. A run without sketches has no highlights.
    private Set<Long> highlights() {
        Set<Long> times = new TreeSet<>(recorded.appearances.timesOfSketches);
        if (!times.isEmpty()) {
            times.addAll(captions.story.keySet());
            trail.forEach(row -> times.add(row.atNanos()));
        }
        return times;
    }

    /// The nodes in parts that share neither messages nor groups; in one part if there are many, or a node is alone.
    private List<List<String>> systems(RunResult result) {
        UnionFind<Integer> connected = new UnionFind<>(
                new LinkedHashSet<>(IntStream.range(0, nodes.size()).boxed().toList()));
        for (Group group : result.scenario().groups()) {
            List<Integer> members = positions(group.addresses());
            members.forEach(member -> connected.union(members.getFirst(), member));
        }
        for (RecordedEvent event : recorded.events) {
            if (event.kind == Kind.SEND
                    && connected.numberOfSets() > 1
                    && position(event.node) >= 0
                    && position(event.peer) >= 0) {
                connected.union(position(event.node), position(event.peer));
            }
        }
        Map<Integer, List<String>> systems = new LinkedHashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            systems.computeIfAbsent(connected.find(node), _ -> new ArrayList<>())
                    .add(nodes.get(node));
        }
        return systems.size() > SYSTEMS_MAX || systems.values().stream().anyMatch(system -> system.size() == 1)
                ? List.of(nodes)
                : ImmutableList.copyOf(systems.values());
    }

    private Set<Integer> heartbeats() {
        Set<Integer> routine = new TreeSet<>();
        for (int type = 0; type < recorded.names.size(); type++) {
            if (recorded.types.isRoutine(recorded.names.get(type), trail)) {
                routine.add(type);
            }
        }
        return routine;
    }

    private List<Pace.Flight> flights() {
        List<Pace.Flight> flights = new ArrayList<>();
        for (RecordedEvent event : recorded.events) {
            if (event.isMessage() && !heartbeats.contains(event.cause.name) && event.kind != Kind.SEND) {
                flights.add(new Pace.Flight(event.cause.atNanos, event.atNanos));
            }
        }
        return flights;
    }

    /// The position of the node of a [RecordedEvent]; -1 if it is not shown.
    int position(int recordedNode) {
        int position = names.position(recordedNode);
        return position < nodes.size() ? position : -1;
    }

    /// The positions of the given nodes, as far as they are shown.
    List<Integer> positions(List<Address> addresses) {
        return addresses.stream()
                .limit(NODES_MAX)
                .map(node -> names.position(node.host()))
                .filter(position -> position >= 0 && position < nodes.size())
                .toList();
    }

    /// The scene as the script of the player reads it.
    ImmutableMap<String, Object> json() {
        return ImmutableMap.<String, Object>builder()
                .put(
                        "places",
                        IntStream.range(0, nodes.size())
                                .mapToObj(layout::place)
                                .map(Scene::json)
                                .toList())
                .put("shownNames", Lists.transform(nodes, node -> shownNames.getOrDefault(node, node)))
                .put("elsewhere", elsewhere)
                .put("width", Math.round(1000 * layout.width()))
                .put("ring", layout.hasRing() ? json(layout.middle()) : List.of())
                .put("links", layout.links())
                .put(
                        "lines",
                        Lists.transform(
                                lines, line -> List.of(line.from(), line.to(), line.fromNanos(), line.toNanos())))
                .put("looks", looks.json())
                .put("heartbeats", ImmutableList.copyOf(heartbeats))
                .put("bookkeeping", Lists.transform(recorded.names, recorded.types::bookkeepingFields))
                .put("pace", pace(highlights()).json())
                .put("captions", json(captions.all))
                .put("story", json(captions.listed()))
                .put("stops", ImmutableList.copyOf(captions.important.keySet()))
                .put("trail", trail.stream().map(this::json).toList())
                .put("onset", onsetNanos)
                .put("hasPrograms", hasPrograms)
                .put("hasTopology", hasTopology)
                .put("showsFields", recorded.hasSnapshots)
                .put("hasNews", !recorded.appearances.news.isEmpty())
                .put("steps", recorded.appearances.steps.json())
                .put("hasMoreSteps", recorded.appearances.steps.isFull())
                .put(
                        "sentences",
                        recorded.events.stream()
                                .filter(event -> !event.sentence.isEmpty())
                                .map(event -> List.of(event.index, PlainText.escaped(event.sentence)))
                                .toList())
                .put("cuts", cuts.stream().map(this::json).toList())
                .buildOrThrow();
    }

    /// The coordinates of a place, in thousandths of the height.
    static List<Long> json(Point2D place) {
        return List.of(Math.round(1000 * place.getX()), Math.round(1000 * place.getY()));
    }

    private ImmutableMap<String, Object> json(Trail.Row row) {
        return ImmutableMap.of(
                "at",
                row.atNanos(),
                "text",
                PlainText.escaped(row.words()),
                "events",
                row.events().stream()
                        .map(recorded::rowOf)
                        .filter(event -> event >= 0)
                        .toList());
    }

    private ImmutableMap<String, Object> json(Cut cut) {
        return ImmutableMap.of(
                "from", cut.fromNanos(),
                "to", cut.toNanos(),
                "isPartition", cut.isPartition(),
                "parts", cut.parts().stream().map(this::positions).toList());
    }

    private static List<ImmutableMap<String, Object>> json(Map<Long, String> byTime) {
        return byTime.entrySet().stream()
                .map(each -> ImmutableMap.<String, Object>of(
                        "at", each.getKey(), "text", PlainText.escaped(each.getValue())))
                .toList();
    }
}
