package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import dsim.trace.TraceEvent;
import java.util.Comparator;
import java.util.Set;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.alg.shortestpath.GraphMeasurer;
import org.jgrapht.graph.AsSubgraph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;
import org.junit.jupiter.api.Tag;

/** Components, diameters and degrees as JGraphT finds them. */
class OverlayPathsTest {

    private static final int PEERS = 150;

    private final Overlay overlay = new Overlay(/* isOneEndEnough= */ false, _ -> true);
    private final Graph<Integer, DefaultEdge> graph = new SimpleGraph<>(DefaultEdge.class);

    private static PeerId peer(int number) {
        return new PeerId(Address.of("p" + number, 1), 1);
    }

    private void observe(int peer, GossipObservation observation) {
        overlay.on(
                new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, peer(peer).address(), observation));
    }

    private void draw(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "graph"));
        double density = rng.nextDouble() * rng.nextDouble() * 0.2;
        for (int number = 0; number < PEERS; number++) {
            graph.addVertex(number);
            observe(number, new Joined(peer(number), 0));
        }
        for (int a = 0; a < PEERS; a++) {
            for (int b = 0; b < a; b++) {
                if (rng.chance(density)) {
                    graph.addEdge(a, b);
                    observe(a, new NeighboursAdded(ImmutableList.of(peer(b))));
                    observe(b, new NeighboursAdded(ImmutableList.of(peer(a))));
                } else if (rng.chance(0.1)) {
                    observe(a, new NeighboursAdded(ImmutableList.of(peer(b))));
                }
            }
        }
    }

    @SeededTest(seeds = 60)
    @Tag("proof")
    void matchTheResultsOfJGraphT(Seed seed) {
        draw(seed);

        ImmutableMap<String, Double> diameter = overlay.diameter().parts();

        ConnectivityInspector<Integer, DefaultEdge> inspector = new ConnectivityInspector<>(graph);
        Set<Integer> largest = inspector.connectedSets().stream()
                .max(Comparator.comparingInt(Set::size))
                .orElseThrow();
        assertEquals(
                inspector.connectedSets().size(), overlay.components().value().getAsDouble());
        assertEquals(largest.size(), overlay.components().parts().get("largest"));
        if (inspector.connectedSets().stream()
                        .filter(each -> each.size() == largest.size())
                        .count()
                == 1) {
            double expected = new GraphMeasurer<>(new AsSubgraph<>(graph, largest)).getDiameter();
            assertEquals(ImmutableMap.of("least", expected, "most", expected), diameter);
        }
        for (int number = 0; number < PEERS; number++) {
            assertEquals(
                    graph.degreeOf(number), overlay.degree(peer(number).address()), "one-sided links do not count");
        }
    }
}
