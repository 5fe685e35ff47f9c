package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.GraphDiagram;
import dsim.document.RingDiagram;
import dsim.reports.graph.DiagramGraphs;
import dsim.reports.graph.GraphLayout;
import dsim.scenarios.model.Group;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jgrapht.Graph;
import org.jgrapht.alg.drawing.model.Box2D;
import org.jgrapht.alg.drawing.model.Point2D;
import org.jgrapht.graph.DefaultEdge;

/**
 * Places the nodes of a run in the unit square: servers at the left, clients at the right, and all others between them, as their
 * overlay or on a circle.
 */
final class StageLayout {

    /** Placing an overlay takes a time that grows with the square of its nodes. */
    private static final int OVERLAY_MAX = 350;

    private static final int COLUMN_MAX = 8;
    private static final double COLUMN_WIDTH = 0.25;

    private final Map<String, Point2D> places = new HashMap<>();
    private final List<List<Integer>> links = new ArrayList<>();
    private final ImmutableList<String> nodes;
    private final RunResult result;

    StageLayout(ImmutableList<String> nodes, RunResult result) {
        this.nodes = nodes;
        this.result = result;
        List<String> middle = new ArrayList<>(nodes);
        boolean hasGroups = result.scenario().groups().stream().anyMatch(group -> group.size() > 2);
        boolean hasServers = column(
                middle, 0, group -> group.algorithm().isServer() || hasGroups && isLoneProgram(group), List.of());
        boolean hasClients = column(
                middle,
                1,
                group -> !group.algorithm().isListening(),
                result.scenario().workload().isEmpty() ? List.of() : List.of("client"));
        double left = hasServers ? COLUMN_WIDTH : 0;
        Box2D area = Box2D.of(left, 0, 1 - left - (hasClients ? COLUMN_WIDTH : 0), 1);
        circle(inRingOrder(middle), area);
        Iterables.filter(result.sections(), GraphDiagram.class).forEach(overlay -> overlay(overlay, area));
    }

    /** A single node that runs something that no other node runs, such as a registry. */
    private boolean isLoneProgram(Group group) {
        return group.count().isEmpty()
                && result.scenario().groups().stream()
                        .filter(other -> other.algorithm().equals(group.algorithm()))
                        .allMatch(other -> other.equals(group)
                                || !other.program()
                                        .config()
                                        .equals(group.program().config()));
    }

    /** Moves the nodes of some groups, and others by name, from the middle to a side, unless they are many or all. */
    private boolean column(List<String> middle, double x, Predicate<Group> isApart, List<String> others) {
        Set<String> apart = new HashSet<>(others);
        result.scenario().groups().stream()
                .filter(group -> group.size() <= COLUMN_MAX && isApart.test(group))
                .forEach(group -> group.addresses().forEach(node -> apart.add(node.host())));
        List<String> column = middle.stream().filter(apart::contains).toList();
        if (column.isEmpty() || column.size() == middle.size() || column.size() > COLUMN_MAX) {
            return false;
        }
        for (int i = 0; i < column.size(); i++) {
            places.put(column.get(i), Point2D.of(x, (i + 0.5) / column.size()));
        }
        middle.removeAll(column);
        return true;
    }

    /** A ring without a title names all nodes of the run that were ever on it. */
    private List<String> inRingOrder(List<String> middle) {
        Map<String, Double> turns = new HashMap<>();
        for (RingDiagram ring : Iterables.filter(result.sections(), RingDiagram.class)) {
            ring.nodes().forEach(node -> turns.put(node.label(), node.turn()));
        }
        return ImmutableList.sortedCopyOf(Comparator.comparingDouble(node -> turns.getOrDefault(node, 1.0)), middle);
    }

    /** Clockwise from the top. One or two nodes stand side by side with the others. */
    private void circle(List<String> members, Box2D area) {
        double first = members.size() == 1 ? (area.getMinX() > 0 ? 0.25 : 0.75) : members.size() == 2 ? 0.75 : 0;
        for (int i = 0; i < members.size(); i++) {
            double angle = 2 * Math.PI * (first + (double) i / members.size());
            places.put(
                    members.get(i),
                    Point2D.of(
                            area.getMinX() + area.getWidth() * (1 + StrictMath.sin(angle)) / 2,
                            (1 - StrictMath.cos(angle)) / 2));
        }
    }

    private void overlay(GraphDiagram overlay, Box2D area) {
        if (overlay.nodes().size() > OVERLAY_MAX || overlay.nodes().size() < 3) {
            return;
        }
        Graph<String, DefaultEdge> graph = DiagramGraphs.whole(overlay);
        places.putAll(GraphLayout.of(graph, area));
        for (DefaultEdge edge : graph.edgeSet()) {
            int from = nodes.indexOf(graph.getEdgeSource(edge));
            int to = nodes.indexOf(graph.getEdgeTarget(edge));
            if (from >= 0 && to >= 0) {
                links.add(List.of(from, to));
            }
        }
    }

    Point2D place(int node) {
        return places.getOrDefault(nodes.get(node), Point2D.of(0, 0));
    }

    /** The links of the overlay at the end of the run, as pairs of positions. */
    List<List<Integer>> links() {
        return links;
    }
}
