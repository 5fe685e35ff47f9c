package dsim.scenarios.study;

import dsim.document.Numbers;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;

/**
 * The degrees of a user's graph: for each node, the number of other nodes that it has a link with.
 *
 * @param summary what was read and what was left out
 */
public record GraphDegrees(Tally tally, String summary) {

    /** Counts the degrees of a graph that may have loops and repeated edges. */
    public static <V, E> GraphDegrees of(Graph<V, E> graph) {
        int[] degrees = graph.vertexSet().stream()
                .mapToInt(node -> Graphs.neighborSetOf(graph, node).size() - (graph.containsEdge(node, node) ? 1 : 0))
                .toArray();
        long links = Arrays.stream(degrees).asLongStream().sum() / 2;
        long leftOut = graph.edgeSet().size() - links;
        return new GraphDegrees(
                Tally.of(degrees),
                "the degrees of " + Numbers.counted(degrees.length, "node") + " with "
                        + Numbers.counted(links, "undirected link")
                        + (leftOut == 0 ? "" : "; loops and repeated links left out: " + Numbers.grouped(leftOut)));
    }
}
