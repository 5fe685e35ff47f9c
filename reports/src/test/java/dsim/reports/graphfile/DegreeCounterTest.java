package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracle keeps a set of neighbours for each node. */
class DegreeCounterTest {

    private static final int NODES = 300;

    @ParameterizedTest
    @ValueSource(ints = {100, 20_000})
    void countsEachNeighbourOnce(int edges) {
        SplittableRandom random = new SplittableRandom(edges);
        SetMultimap<Integer, Integer> neighbours = HashMultimap.create();
        DegreeCounter graph = new DegreeCounter();
        IntStream.range(0, NODES).forEach(node -> graph.node(name(node)));
        for (int i = 0; i < edges; i++) {
            int a = random.nextInt(NODES);
            int b = random.nextInt(NODES);
            graph.edge(name(a), name(b));
            if (a != b) {
                neighbours.put(a, b);
                neighbours.put(b, a);
            }
        }

        int[] expected = IntStream.range(0, NODES)
                .map(node -> neighbours.get(node).size())
                .toArray();
        assertEquals(counts(Tally.of(expected)), counts(graph.degrees("").tally()));
    }

    /** Names such as 7, 07 and 7x belong to different nodes. */
    private static String name(int node) {
        return List.of("", "0", "").get(node % 3) + node / 3 + (node % 3 == 2 ? "x" : "");
    }

    private static List<String> counts(Tally tally) {
        return IntStream.range(0, tally.distinct())
                .mapToObj(i -> tally.count(i) + " of " + tally.value(i))
                .toList();
    }
}
