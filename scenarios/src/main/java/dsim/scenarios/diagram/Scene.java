package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import dsim.actor.Address;
import dsim.reports.print.PlainText;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** How a recorded run is played, in a page or as an animation: where its nodes stand, what is said when, and how time passes. */
final class Scene {

    /** Further nodes are not shown. */
    static final int NODES_MAX = 1000;

    /** The number of equal parts of a run in which its heartbeats are counted. */
    private static final int SLICES = 32;

    final ImmutableList<String> nodes;
    final StageLayout layout;
    final List<Cut> cuts;

    /** The faults, the changes of roles and the failed checks, by their time in nanoseconds. */
    final ImmutableSortedMap<Long, String> story;

    /** The types of messages that are sent steadily, by their position in the recorder's names. */
    final Set<Integer> heartbeats;

    final Pace pace;
    private final SpaceTimeRecorder recorded;

    Scene(SpaceTimeRecorder recorded, RunResult result, ImmutableList<String> allNodes) {
        this.recorded = recorded;
        this.nodes = allNodes.subList(0, Math.min(NODES_MAX, allNodes.size()));
        this.layout = new StageLayout(nodes, result);
        this.cuts = Cut.of(result);
        this.story = story(result);
        this.heartbeats = heartbeats();
        this.pace = new Pace(flights(), story.keySet(), result.virtualNanos());
    }

    private ImmutableSortedMap<Long, String> story(RunResult result) {
        Map<Long, String> moments = new TreeMap<>(RunReport.story(result));
        cuts.stream()
                .filter(cut -> cut.toNanos() < result.virtualNanos())
                .forEach(cut -> moments.putIfAbsent(cut.toNanos(), "the network heals"));
        result.verdicts().stream()
                .filter(verdict -> !verdict.holds())
                .forEach(verdict -> moments.put(verdict.atNanos(), "✗ the check '" + verdict.name() + "' fails"));
        return ImmutableSortedMap.copyOf(moments);
    }

    /** If the other types say too little, there are no heartbeats, and all are shown alike. */
    private Set<Integer> heartbeats() {
        long endNanos = recorded.events.isEmpty() ? 0 : recorded.events.get(recorded.events.size() - 1).atNanos;
        int[][] counts = new int[recorded.names.size()][SLICES];
        for (RecordedEvent event : recorded.events) {
            if (event.kind == Kind.SEND) {
                counts[event.name][(int) Math.min(SLICES - 1, event.atNanos / (endNanos / SLICES + 1))]++;
            }
        }
        Set<Integer> steady = new TreeSet<>();
        long others = 0;
        for (int type = 0; type < counts.length; type++) {
            int total = Arrays.stream(counts[type]).sum();
            if (isSteady(counts[type], total)) {
                steady.add(type);
            } else {
                others += total;
            }
        }
        return others > nodes.size() ? steady : new TreeSet<>();
    }

    /** Frequent heartbeats are in most slices, and rare ones have a fair share of nearly every group of four slices. */
    private static boolean isSteady(int[] slices, int total) {
        int groups = SLICES / 4;
        long used = Arrays.stream(slices).filter(count -> count > 0).count();
        long fair = IntStream.range(0, groups)
                .map(group -> Arrays.stream(slices, 4 * group, 4 * group + 4).sum())
                .filter(count -> count > 0 && 4L * groups * count >= total)
                .count();
        return used > SLICES / 2 || fair >= groups - 1;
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

    /** The positions of those of some nodes that are shown. */
    List<Integer> positions(List<Address> addresses) {
        return addresses.stream()
                .limit(NODES_MAX)
                .map(node -> nodes.indexOf(node.host()))
                .filter(position -> position >= 0)
                .toList();
    }

    /** The scene as the script of the player reads it. */
    ImmutableMap<String, Object> json() {
        return ImmutableMap.<String, Object>builder()
                .put(
                        "places",
                        IntStream.range(0, nodes.size())
                                .mapToObj(layout::place)
                                .map(at -> List.of(Math.round(1000 * at.getX()), Math.round(1000 * at.getY())))
                                .toList())
                .put("links", layout.links())
                .put("heartbeats", ImmutableList.copyOf(heartbeats))
                .put("pace", pace.json())
                .put("story", captions(story))
                .put("narration", captions(recorded.narration))
                .put("cuts", cuts.stream().map(this::json).toList())
                .buildOrThrow();
    }

    private ImmutableMap<String, Object> json(Cut cut) {
        return ImmutableMap.of(
                "from", cut.fromNanos(),
                "to", cut.toNanos(),
                "isPartition", cut.isPartition(),
                "parts", cut.parts().stream().map(this::positions).toList());
    }

    private static List<ImmutableMap<String, Object>> captions(Map<Long, String> byTime) {
        return byTime.entrySet().stream()
                .map(each -> ImmutableMap.<String, Object>of(
                        "at", each.getKey(), "text", PlainText.escaped(each.getValue())))
                .toList();
    }
}
