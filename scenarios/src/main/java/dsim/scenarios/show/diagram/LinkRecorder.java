package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records from when to when each node of an overlay lists another node as its neighbour.
final class LinkRecorder {

    /// A link has two ends. A picture with more ends than these would be a grey area, so it gets no links at all.
    private static final int OPEN_ENDS_MAX = 3000;

    private static final int CLOSED_ENDS_MAX = 50_000;

    /// A line between two nodes, by their positions in the scene.
    record Line(int from, int to, long fromNanos, long toNanos) {}

    private record End(String node, String neighbour, long fromNanos, long toNanos) {}

    /// For each node, since when it has listed each of its present neighbours.
    private final Map<String, Map<String, Long>> open = new LinkedHashMap<>();

    private final List<End> closed = new ArrayList<>();
    private int openEnds;

    /// Replaces the neighbours of a node.
    void record(long nanos, String node, List<String> neighbours) {
        if (isFull() || (neighbours.isEmpty() && !open.containsKey(node))) {
            return;
        }
        Map<String, Long> before = open.getOrDefault(node, ImmutableMap.of());
        Map<String, Long> now = new LinkedHashMap<>();
        neighbours.forEach(neighbour -> now.put(neighbour, before.getOrDefault(neighbour, nanos)));
        before.forEach((neighbour, since) -> {
            if (!now.containsKey(neighbour)) {
                closed.add(new End(node, neighbour, since, nanos));
            }
        });
        open.put(node, now);
        openEnds += now.size() - before.size();
    }

    private boolean isFull() {
        return openEnds > OPEN_ENDS_MAX || closed.size() > CLOSED_ENDS_MAX;
    }

    /// The lines to draw between the first nodes of a run. If no node has listed a neighbour, the layout's links last
    /// for the whole run.
    List<Line> lines(NodeNames names, int nodes, StageLayout layout) {
        if (isFull() || 2 * layout.links().size() > OPEN_ENDS_MAX) {
            return List.of();
        } else if (open.isEmpty()) {
            return layout.links().stream()
                    .map(link -> new Line(link.get(0), link.get(1), 0, Long.MAX_VALUE))
                    .toList();
        }
        List<End> ends = new ArrayList<>(closed);
        open.forEach((node, neighbours) ->
                neighbours.forEach((neighbour, since) -> ends.add(new End(node, neighbour, since, Long.MAX_VALUE))));
        return ends.stream()
                .map(end ->
                        new Line(names.position(end.node), names.position(end.neighbour), end.fromNanos, end.toNanos))
                .filter(line -> Math.min(line.from, line.to) >= 0 && Math.max(line.from, line.to) < nodes)
                .toList();
    }
}
