package dsim.scenarios.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Seed;
import dsim.scenarios.model.Topology.Shape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TopologyTest {

    private static final int MANY = 100_000;

    /// Stored runs name only their shape. If this test fails, they no longer replay.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        COMPLETE | 4 | 1-2 1-3 1-4 2-3 2-4 3-4
        RING     | 3 | 1-2 1-3 2-3
        RING     | 5 | 1-2 1-5 2-3 3-4 4-5
        LINE     | 3 | 1-2 2-3
        LINE     | 5 | 1-2 2-3 3-4 4-5
        STAR     | 3 | 1-2 1-3
        STAR     | 5 | 1-2 1-3 1-4 1-5
        TREE     | 3 | 1-2 1-3
        TREE     | 8 | 1-2 1-3 2-4 2-5 3-6 3-7 4-8
        GRID     | 3 | 1-2 1-3
        GRID     | 4 | 1-2 1-3 2-4 3-4
        GRID     | 8 | 1-2 1-4 2-3 2-5 3-6 4-5 4-7 5-6 5-8 7-8
        RANDOM   | 8 | 1-2 1-3 1-7 1-8 2-8 3-4 3-5 3-6 4-5 5-6 5-7
        """)
    void aShapeKeepsItsLinks(Shape shape, int nodes, String links) {
        assertEquals(links, links(shape, nodes, 1));
    }

    @ParameterizedTest
    @EnumSource
    void oneNodeHasNoLinkAndTwoNodesHaveOne(Shape shape) {
        assertEquals(List.of(), shape.neighbours(1, Seed.of(1)).apply(0));
        assertEquals(List.of(1), shape.neighbours(2, Seed.of(1)).apply(0));
        assertEquals(List.of(0), shape.neighbours(2, Seed.of(1)).apply(1));
    }

    @ParameterizedTest
    @EnumSource
    void neighboursAreMutualAscendingAndDistinct(Shape shape) {
        for (int nodes = 1; nodes <= 20; nodes++) {
            IntFunction<List<Integer>> neighbours = shape.neighbours(nodes, Seed.of(nodes));
            for (int each = 0; each < nodes; each++) {
                int node = each;
                List<Integer> expected = IntStream.range(0, nodes)
                        .filter(other ->
                                other != node && neighbours.apply(other).contains(node))
                        .boxed()
                        .toList();
                assertEquals(expected, neighbours.apply(node), nodes + " nodes");
            }
        }
    }

    /// A tree has n - 1 links. The grid has 316 rows of up to 317 nodes, and so 2n - 316 - 317 links.
    @ParameterizedTest
    @CsvSource({"RING, 100000", "LINE, 99999", "STAR, 99999", "TREE, 99999", "GRID, 199367", "COMPLETE, 4999950000"})
    void aLargeShapeHasTheLinksOfItsClosedForm(Shape shape, long links) {
        IntFunction<List<Integer>> neighbours = shape.neighbours(MANY, Seed.of(1));

        assertEquals(
                2 * links,
                IntStream.range(0, MANY)
                        .mapToLong(node -> neighbours.apply(node).size())
                        .sum());
    }

    @Test
    void aRandomGraphIsAlwaysConnected() {
        for (int seed = 1; seed <= 300; seed++) {
            int nodes = seed == 1 ? MANY : 1 + seed % 30;
            assertEquals(nodes, reached(Shape.RANDOM.neighbours(nodes, Seed.of(seed))), "seed " + seed);
        }
    }

    @Test
    void onlyARandomGraphDependsOnTheSeed() {
        assertNotEquals(links(Shape.RANDOM, 12, 1), links(Shape.RANDOM, 12, 2));
        assertTrue(List.of(Shape.values()).stream()
                .filter(shape -> shape != Shape.RANDOM)
                .allMatch(shape -> links(shape, 12, 1).equals(links(shape, 12, 2))));
    }

    private static String links(Shape shape, int nodes, int seed) {
        IntFunction<List<Integer>> neighbours = shape.neighbours(nodes, Seed.of(seed));
        return IntStream.range(0, nodes)
                .boxed()
                .flatMap(a -> neighbours.apply(a).stream().filter(b -> a < b).map(b -> (a + 1) + "-" + (b + 1)))
                .collect(Collectors.joining(" "));
    }

    /// The number of nodes that a search from the first node finds.
    private static int reached(IntFunction<List<Integer>> neighbours) {
        BitSet seen = new BitSet();
        List<Integer> open = new ArrayList<>(List.of(0));
        while (!open.isEmpty()) {
            int node = open.removeLast();
            if (!seen.get(node)) {
                seen.set(node);
                open.addAll(neighbours.apply(node));
            }
        }
        return seen.cardinality();
    }
}
