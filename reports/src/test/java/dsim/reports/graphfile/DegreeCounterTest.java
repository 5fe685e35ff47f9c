package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The oracle keeps a set of neighbours for each node.
class DegreeCounterTest {

    @ParameterizedTest
    @CsvSource({"300, 100", "300, 20000", "30000, 50001"}) // with so many names, edges wait to be looked up together
    void countsEachNeighbourOnce(int nodes, int edges) {
        SplittableRandom random = new SplittableRandom(edges);
        SetMultimap<Integer, Integer> neighbours = HashMultimap.create();
        DegreeCounter graph = new DegreeCounter();
        IntStream.range(0, nodes).forEach(node -> graph.node(name(node)));
        for (int i = 0; i < edges; i++) {
            int a = random.nextInt(nodes);
            int b = random.nextInt(nodes);
            graph.edge(name(a), name(b));
            if (a != b) {
                neighbours.put(a, b);
                neighbours.put(b, a);
            }
        }

        int[] expected = IntStream.range(0, nodes)
                .map(node -> neighbours.get(node).size())
                .toArray();
        assertEquals(counts(Tally.of(expected)), counts(graph.degrees("").tally()));
    }

    @Test
    void knowsTheEndsOfEachEdgeAtOnce() {
        DegreeCounter graph = new DegreeCounter();
        IntStream.range(0, 30_000).forEach(node -> graph.node("p" + node));

        graph.edge("a", "b");
        assertTrue(graph.has("b"));
        graph.edge("b", "c");
        assertEquals(30_003, graph.nodes());
        graph.edge("", "c");
        assertEquals(3, graph.edges());
    }

    @Test
    void knowsWhichNumbersAreNodes() {
        DegreeCounter graph = new DegreeCounter();

        graph.edge("3", "10");

        assertEquals(
                List.of(3, 10),
                IntStream.range(0, 30)
                        .boxed()
                        .filter(n -> graph.has(n.toString()))
                        .toList());
    }

    /// Names such as 7, 07 and 7x belong to different nodes.
    private static String name(int node) {
        return List.of("", "0", "").get(node % 3) + node / 3 + (node % 3 == 2 ? "x" : "");
    }

    private static List<String> counts(Tally tally) {
        return IntStream.range(0, tally.distinct())
                .mapToObj(i -> tally.count(i) + " of " + tally.value(i))
                .toList();
    }
}
