package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.GraphDiagram;
import dsim.reports.graph.DiagramGraphs;
import dsim.reports.graph.GraphLayout;
import dsim.scenarios.model.Group;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jgrapht.Graph;
import org.jgrapht.alg.drawing.model.Box2D;
import org.jgrapht.alg.drawing.model.Point2D;
import org.jgrapht.graph.DefaultEdge;

/// Places the nodes of a run in an area of height 1: servers at the left, clients at the right, and all others between
/// them, as their overlay, on their ring or on a circle. Systems that have nothing to do with each other stand side by
/// side.
final class StageLayout {

    /// Placing an overlay takes a time that grows with the square of its nodes.
    private static final int OVERLAY_MAX = 350;

    private static final int COLUMN_MAX = 8;
    private static final double COLUMN_WIDTH = 0.35;
    private static final double SYSTEM_GAP = 0.3;

    /// A single node of another kind stands in the centre of a circle of at least so many.
    private static final int AROUND_MIN = 10;

    private final Map<String, Point2D> places = new HashMap<>();
    private final List<List<Integer>> links = new ArrayList<>();
    private final ImmutableList<String> nodes;
    private final RunResult result;
    private final Map<String, Double> turns;
    private final Ring ring;

    /// The square around the ring.
    private Optional<Box2D> ringArea = Optional.empty();

    private double width;

    /// Places the nodes.
    ///
    /// @param systems the nodes, in parts that exchange no messages
    /// @param turns the last places on the ring, of nodes and of marks; empty if there is no ring
    StageLayout(ImmutableList<String> nodes, List<List<String>> systems, Map<String, Double> turns, RunResult result) {
        this.nodes = nodes;
        this.result = result;
        this.turns = turns;
        this.ring = new Ring(
                nodes.stream().filter(turns::containsKey).map(turns::get).toList());
        List<GraphDiagram> overlays = ImmutableList.copyOf(Iterables.filter(result.sections(), GraphDiagram.class));
        if (turns.isEmpty() && overlays.isEmpty()) {
            systems.forEach(this::add);
        } else {
            Box2D area = add(nodes);
            overlays.forEach(overlay -> overlay(overlay, area));
        }
    }

    /// Adds a system at the right, and returns the square between its columns.
    private Box2D add(List<String> system) {
        List<String> middle = new ArrayList<>(system);
        boolean hasGroups = result.scenario().groups().stream().anyMatch(group -> group.size() > 2);
        width += width > 0 ? SYSTEM_GAP : 0;
        List<String> servers =
                apart(middle, namesOf(group -> group.algorithm().isServer() || (hasGroups && isLoneProgram(group))));
        column(servers, width);
        width += servers.isEmpty() ? 0 : COLUMN_WIDTH;
        Set<String> others = namesOf(group -> !group.algorithm().isListening());
        if (!result.scenario().workload().isEmpty()) {
            others.add("client");
        }
        if (!turns.isEmpty()) {
            middle.stream().filter(node -> !turns.containsKey(node)).forEach(others::add);
        }
        List<String> clients = apart(middle, others);
        Box2D area = Box2D.of(width, 0, 1, 1);
        if (turns.isEmpty()) {
            centre(middle, area);
            circle(middle, area, !servers.isEmpty());
        } else {
            ringArea = Optional.of(area);
            circle(middle, area, false);
            middle.stream()
                    .filter(turns::containsKey)
                    .forEach(node -> places.put(node, onRing(turns.getOrDefault(node, 0.0))));
        }
        width += 1 + (clients.isEmpty() ? 0 : COLUMN_WIDTH);
        column(clients, width);
        return area;
    }

    /// A single node that runs a program that no other node runs, such as a registry.
    private boolean isLoneProgram(Group group) {
        return group.count().isEmpty()
                && result.scenario().groups().stream()
                        .filter(other -> other.algorithm().equals(group.algorithm()))
                        .allMatch(other -> other.equals(group)
                                || (group.runsPrograms()
                                        && !other.program()
                                                .config()
                                                .equals(group.program().config())));
    }

    private Set<String> namesOf(Predicate<Group> isWanted) {
        Set<String> names = new HashSet<>();
        result.scenario().groups().stream()
                .filter(group -> group.size() <= COLUMN_MAX && isWanted.test(group))
                .forEach(group -> group.addresses().forEach(node -> names.add(node.host())));
        return names;
    }

    /// Takes nodes out of the middle, unless they are many, or the middle would be empty.
    private List<String> apart(List<String> middle, Set<String> wanted) {
        List<String> column = middle.stream().filter(wanted::contains).toList();
        if ((column.size() == middle.size() && turns.isEmpty()) || column.size() > COLUMN_MAX) {
            return List.of();
        }
        middle.removeAll(column);
        return column;
    }

    private void column(List<String> column, double x) {
        for (int i = 0; i < column.size(); i++) {
            places.put(column.get(i), Point2D.of(x, (i + 0.5) / column.size()));
        }
    }

    private void centre(List<String> middle, Box2D area) {
        Set<String> single = namesOf(group -> group.count().isEmpty());
        List<String> hubs = middle.stream().filter(single::contains).toList();
        if (hubs.size() == 1 && middle.size() > AROUND_MIN) {
            places.put(hubs.getFirst(), Point2D.of(area.getMinX() + 0.5, 0.5));
            middle.removeAll(hubs);
        }
    }

    /// Clockwise from the top. One or two nodes stand side by side with the others.
    private void circle(List<String> members, Box2D area, boolean hasServers) {
        double first = switch (members.size()) {
            case 1 -> hasServers ? 0.25 : 0.75;
            case 2 -> hasServers ? 0 : 0.75;
            default -> 0;
        };
        // Otherwise, one member would stand in the way from the server to the opposite member.
        first += hasServers && members.size() == 4 ? 0.125 : 0;
        for (int i = 0; i < members.size(); i++) {
            places.put(members.get(i), onCircle(area, first + (double) i / members.size()));
        }
    }

    private static Point2D onCircle(Box2D area, double turn) {
        double angle = 2 * Math.PI * turn;
        return Point2D.of(area.getMinX() + (1 + StrictMath.sin(angle)) / 2, (1 - StrictMath.cos(angle)) / 2);
    }

    private void overlay(GraphDiagram overlay, Box2D area) {
        int size = overlay.nodes().size();
        if (overlay.places().isEmpty() ? size > OVERLAY_MAX || size < 3 : size > Scene.NODES_MAX) {
            return;
        }
        Graph<String, DefaultEdge> graph = DiagramGraphs.whole(overlay);
        places.putAll(GraphLayout.of(overlay, area));
        for (DefaultEdge edge : graph.edgeSet()) {
            int from = nodes.indexOf(graph.getEdgeSource(edge));
            int to = nodes.indexOf(graph.getEdgeTarget(edge));
            if (from >= 0 && to >= 0) {
                links.add(List.of(from, to));
            }
        }
    }

    double width() {
        return width;
    }

    Point2D place(int node) {
        return places.getOrDefault(nodes.get(node), Point2D.of(0, 0));
    }

    boolean hasRing() {
        return ringArea.isPresent();
    }

    /// The centre of the ring, whose diameter is 1; without a ring, the centre of the whole area.
    Point2D middle() {
        return Point2D.of(ringArea.map(area -> area.getMinX() + 0.5).orElse(width / 2), 0.5);
    }

    Point2D onRing(double turn) {
        return onCircle(ringArea.orElseThrow(), ring.drawn(turn));
    }

    /// The links of the overlay at the end of the run, as pairs of positions.
    List<List<Integer>> links() {
        return links;
    }
}
