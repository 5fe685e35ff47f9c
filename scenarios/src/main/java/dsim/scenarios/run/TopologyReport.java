package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;
import dsim.actor.Address;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.GraphDiagram;
import dsim.document.GraphDiagram.Place;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Topology;
import dsim.scenarios.model.Topology.Shape;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Shows the topology of a scenario: its picture, and which node of a graph's file is which node of the run.
final class TopologyReport implements ReportObserver, StateSink {

    /// The answer names so many nodes of a graph. The table lists all nodes.
    private static final int NAMED_MAX = 12;

    /// A line of more nodes winds through several rows.
    private static final int ROW_MAX = 12;

    private final Scenario scenario;
    private final Set<Address> crashed = new HashSet<>();

    TopologyReport(Scenario scenario) {
        this.scenario = scenario;
    }

    /// Where all nodes are neighbours, the links would only hide the messages.
    static boolean isNeeded(Scenario scenario) {
        return scenario.network().topology() != Shape.COMPLETE
                && !scenario.groups().isEmpty();
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            crashed.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.START) {
            crashed.remove(event.node());
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        List<Address> nodes = scenario.nodes().toList();
        return switch (scenario.network().topology()) {
            case Shape shape -> ImmutableList.of(diagram(nodes, places(shape, nodes.size())));
            case Topology.Graph graph ->
                ImmutableList.<Section>builder()
                        .add(diagram(nodes, List.of()))
                        .addAll(names(nodes, graph.names(scenario.groups())))
                        .build();
        };
    }

    private GraphDiagram diagram(List<Address> nodes, List<Place> places) {
        IntFunction<List<Integer>> neighbours =
                scenario.network().topology().neighbours(scenario.groups(), scenario.seed());
        return new GraphDiagram(
                "Topology",
                view(
                        nodes.size(),
                        index -> new GraphDiagram.Node(
                                nodes.get(index).host(),
                                crashed.contains(nodes.get(index)) ? GraphDiagram.State.DEAD : GraphDiagram.State.ALIVE,
                                ImmutableIntArray.copyOf(neighbours.apply(index)))),
                places);
    }

    /// A list that creates its elements on demand, because a large graph is never drawn.
    private static <T> List<T> view(int size, IntFunction<T> element) {
        return Lists.transform(
                ImmutableIntArray.copyOf(IntStream.range(0, size)).asList(), element::apply);
    }

    private static List<Section> names(List<Address> nodes, List<String> names) {
        List<Integer> indexes = view(nodes.size(), index -> index);
        Table table = Table.of("graphNodes", "Nodes of the graph", indexes)
                .words("node", "node", index -> nodes.get(index).host())
                .words("name", "name in the file", names::get)
                .deferred();
        if (indexes.stream().allMatch(index -> isNumberOf(nodes.get(index), names.get(index)))) {
            return List.of(table);
        }
        String first = indexes.stream()
                .limit(NAMED_MAX)
                .map(index -> nodes.get(index).host() + " is '" + names.get(index) + "'")
                .collect(Collectors.joining(", "));
        String others = nodes.size() > NAMED_MAX
                ? " With --json, the report lists all " + Numbers.grouped(nodes.size()) + " nodes."
                : "";
        return List.of(table, Answer.of("In the graph's file, " + first + "." + others));
    }

    /// Whether a name in the graph's file only repeats the node's number, as `7` and `n7` do for n7.
    private static boolean isNumberOf(Address node, String name) {
        return name.equals(node.host()) || name.equals(node.host().replaceFirst("^\\D+", ""));
    }

    /// The usual drawing of a shape; empty if it has none.
    private static List<Place> places(Shape shape, int nodes) {
        return switch (shape) {
            case COMPLETE, RING -> view(nodes, node -> onCircle(node, nodes));
            case STAR -> view(nodes, node -> node == 0 ? new Place(0.5, 0.5) : onCircle(node - 1, nodes - 1));
            case LINE -> view(nodes, node -> onLine(node, nodes));
            case TREE -> view(nodes, node -> inTree(node, nodes));
            case GRID -> view(nodes, node -> inGrid(node, nodes, Shape.gridWidth(nodes)));
            case RANDOM -> List.of();
        };
    }

    /// Clockwise from the top.
    private static Place onCircle(int node, int nodes) {
        double angle = 2 * Math.PI * node / nodes;
        return new Place((1 + StrictMath.sin(angle)) / 2, (1 - StrictMath.cos(angle)) / 2);
    }

    private static Place onLine(int node, int nodes) {
        int width = nodes <= ROW_MAX ? nodes : Shape.gridWidth(nodes);
        Place place = inGrid(node, nodes, width);
        return node / width % 2 == 0 ? place : new Place(1 - place.x(), place.y());
    }

    private static Place inGrid(int node, int nodes, int width) {
        return new Place(share(node % width, width - 1), share(node / width, (nodes - 1) / width));
    }

    private static Place inTree(int node, int nodes) {
        int depth = depth(node);
        int inLevel = 1 << depth;
        return new Place((node + 1 - inLevel + 0.5) / inLevel, share(depth, depth(nodes - 1)));
    }

    private static int depth(int node) {
        return Integer.SIZE - 1 - Integer.numberOfLeadingZeros(node + 1);
    }

    /// The position of a row or column between the first and the last; the middle if there is only one.
    private static double share(int index, int last) {
        return last == 0 ? 0.5 : (double) index / last;
    }
}
