package dsim.reports.graph;

import dsim.document.GraphDiagram;
import dsim.document.GraphDiagram.Node;
import dsim.document.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;

/// Converts a diagram to a graph whose vertices are the names of the nodes.
public final class DiagramGraphs {

    private DiagramGraphs() {}

    /// All nodes and links.
    public static Graph<String, DefaultEdge> whole(GraphDiagram diagram) {
        return of(diagram, _ -> true);
    }

    /// The graph without dead nodes and their links.
    public static Graph<String, DefaultEdge> alive(GraphDiagram diagram) {
        return of(diagram, node -> node.state() != GraphDiagram.State.DEAD);
    }

    /// The first graph among the sections of a report, without its dead nodes.
    public static Optional<Graph<String, DefaultEdge>> aliveIn(List<Section> sections) {
        return sections.stream()
                .filter(GraphDiagram.class::isInstance)
                .map(section -> alive((GraphDiagram) section))
                .findFirst();
    }

    private static Graph<String, DefaultEdge> of(GraphDiagram diagram, Predicate<Node> isWanted) {
        List<Node> nodes = List.copyOf(diagram.nodes());
        Graph<String, DefaultEdge> graph = new SimpleGraph<>(null, DefaultEdge::new, false);
        nodes.stream().filter(isWanted).forEach(node -> graph.addVertex(node.name()));
        nodes.stream()
                .filter(isWanted)
                .forEach(node -> node.neighbours().forEach(position -> {
                    Node other = nodes.get(position);
                    if (isWanted.test(other) && !other.name().equals(node.name())) {
                        graph.addEdge(node.name(), other.name());
                    }
                }));
        return graph;
    }
}
