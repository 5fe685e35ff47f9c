package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The Bellman–Ford algorithm, as a search for a cycle of negative weight in a directed graph.
///
/// Source: T. Cormen, C. Leiserson, R. Rivest, C. Stein, _Introduction to Algorithms_, "The Bellman-Ford algorithm".
/// Departures: all distances start at 0, as if an additional source had an edge of weight 0 to each vertex, so that the
/// search reaches every part of the graph. An edge is relaxed only if that saves more than rounding can explain. The
/// rounds end early once no distance changes.
final class BellmanFord {

    /// An edge between two vertices, which are numbered from 0.
    record Edge(int from, int to, double weight) {}

    private final ImmutableList<Edge> edges;
    private final double rounding;
    private final double[] distance;
    private final int[] predecessor;
    private final List<double[]> rounds = new ArrayList<>();

    /// Relaxes all edges in their order, for one round less than there are vertices.
    ///
    /// @param rounding the largest improvement of a distance that is ignored
    BellmanFord(int vertices, ImmutableList<Edge> edges, double rounding) {
        this.edges = edges;
        this.rounding = rounding;
        this.distance = new double[vertices];
        this.predecessor = new int[vertices];
        boolean hasChanged = true;
        for (int round = 1; round < vertices && hasChanged; round++) {
            hasChanged = false;
            for (Edge edge : edges) {
                if (canRelax(edge)) {
                    distance[edge.to()] = distance[edge.from()] + edge.weight();
                    predecessor[edge.to()] = edge.from();
                    hasChanged = true;
                }
            }
            rounds.add(distance.clone());
        }
    }

    private boolean canRelax(Edge edge) {
        return distance[edge.from()] + edge.weight() < distance[edge.to()] - rounding;
    }

    /// The first edge that can still be relaxed. Without a negative cycle, the distances are final by now, and there is
    /// no such edge.
    Optional<Edge> relaxableEdge() {
        return edges.stream().filter(this::canRelax).findFirst();
    }

    /// The vertices of a negative cycle, in the direction of its edges.
    Optional<ImmutableList<Integer>> negativeCycle() {
        return relaxableEdge().map(this::cycleBefore);
    }

    private ImmutableList<Integer> cycleBefore(Edge relaxable) {
        // The edge may only lead away from the cycle, so follow the predecessors until a vertex repeats.
        List<Integer> walk = new ArrayList<>(List.of(relaxable.to()));
        int vertex = relaxable.from();
        while (!walk.contains(vertex)) {
            walk.add(vertex);
            vertex = predecessor[vertex];
        }
        // Predecessors point against the edges.
        return ImmutableList.copyOf(walk.subList(walk.indexOf(vertex), walk.size()))
                .reverse();
    }

    /// The distance of a vertex after a round. Rounds are numbered from 1.
    double distanceAfter(int round, int vertex) {
        return rounds.get(round - 1)[vertex];
    }
}
