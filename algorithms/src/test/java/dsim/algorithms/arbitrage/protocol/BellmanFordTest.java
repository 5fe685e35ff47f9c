package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.arbitrage.protocol.BellmanFord.Edge;
import dsim.algorithms.arbitrage.report.BellmanFordTables;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Table;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.BellmanFordShortestPath;
import org.jgrapht.alg.shortestpath.NegativeCycleDetectedException;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BellmanFordTest {

    /// Whole weights are exact, so that a cycle of weight 0 is no matter of rounding.
    @SeededTest(seeds = 300)
    void agreesWithJGraphTOnRandomGraphs(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "graph"));
        int vertices = 2 + rng.below(12);
        int source = -1;
        SimpleDirectedWeightedGraph<Integer, DefaultWeightedEdge> graph =
                new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        List<Edge> edges = new ArrayList<>();
        for (int from = 0; from < vertices; from++) {
            Graphs.addEdgeWithVertices(graph, source, from, 0);
            for (int to = 0; to < vertices; to++) {
                if (from != to && rng.chance(0.25)) {
                    int weight = rng.below(12) - 3;
                    edges.add(new Edge(from, to, weight));
                    Graphs.addEdgeWithVertices(graph, from, to, weight);
                }
            }
        }

        Optional<ImmutableList<Integer>> cycle =
                new BellmanFord(vertices, ImmutableList.copyOf(rng.shuffled(edges)), 0).negativeCycle();

        BellmanFordShortestPath<Integer, DefaultWeightedEdge> oracle = new BellmanFordShortestPath<>(graph);
        if (cycle.isEmpty()) {
            assertDoesNotThrow(() -> oracle.getPaths(source));
        } else {
            assertThrows(NegativeCycleDetectedException.class, () -> oracle.getPaths(source));
            List<Integer> stops = cycle.get();
            double weight = IntStream.range(0, stops.size())
                    .mapToDouble(
                            i -> graph.getEdgeWeight(graph.getEdge(stops.get(i), stops.get((i + 1) % stops.size()))))
                    .sum();
            assertTrue(weight < 0, stops + " weighs " + weight);
        }
    }

    @Test
    void keepsTheDistancesOfEachRound() {
        Edge last = new Edge(2, 0, -4);

        BellmanFord search = new BellmanFord(3, ImmutableList.of(last, new Edge(0, 1, 1), new Edge(1, 2, 2)), 0);

        assertEquals(
                List.of(-4.0, -3.0, -1.0, -5.0, -4.0, -2.0),
                IntStream.range(0, 6)
                        .mapToObj(i -> search.distanceAfter(1 + i / 3, i % 3))
                        .toList());
        assertEquals(Optional.of(last), search.relaxableEdge());
    }

    @Test
    void showsABoundedPartOfItsWorkOnALargeRing() {
        QuoteBoard board = new QuoteBoard(QuoteBoardTest.RULES, ArbitrageConfig.Search.BELLMAN_FORD);
        for (int i = 0; i < 150; i++) {
            board.put(new Quote(0, new Currency(i), new Currency((i + 1) % 150), 1.001), 0);
        }

        board.update(0);

        BellmanFordWork work = board.firstWork().orElseThrow();
        assertEquals(StrictMath.pow(1.001, 150), work.cycle().factor().doubleValue(), 1e-9);
        assertEquals(List.of(1, 2, 3, 4, 5, 6, 7, 149), Lists.transform(work.rounds(), BellmanFordWork.Round::number));
        assertEquals(
                20,
                ((Table) new BellmanFordTables(work).sections().get(0)).rows().size());
        assertEquals(
                8,
                ((Table) new BellmanFordTables(work).sections().get(1))
                        .columns()
                        .size());
    }

    /// A triangle doubles the money at each step. Every further currency is quoted against the triangle's first
    /// currency, which adds two exchanges.
    private static BellmanFordWork workOnATriangleAmong(int currencies) {
        QuoteBoard board = new QuoteBoard(QuoteBoardTest.RULES, ArbitrageConfig.Search.BELLMAN_FORD);
        for (int i = 0; i < 3; i++) {
            board.put(new Quote(0, new Currency(i), new Currency((i + 1) % 3), 2), 0);
        }
        for (int i = 3; i < currencies; i++) {
            board.put(new Quote(0, new Currency(0), new Currency(i), 1), 0);
        }
        board.update(0);
        return board.firstWork().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"4, 8, 4", "10, 20, 7", "11, 3, 7"})
    void showsAllOfASmallGraphAndElseTheCycle(int currencies, int shownExchanges, int shownCurrencies) {
        BellmanFordWork work = workOnATriangleAmong(currencies);

        assertEquals(2 * currencies, work.edgeCount());
        assertEquals(shownExchanges, work.exchanges().size());
        assertEquals(shownCurrencies, work.currencies().size());
        assertTrue(Lists.transform(work.exchanges(), BellmanFordWork.Exchange::step)
                .containsAll(work.cycle().steps()));
    }

    /// Each round goes round the triangle once, which lowers the first currency by 3 log 2.
    @Test
    void showsTheDistancesThatAStudentWouldCompute() {
        BellmanFordWork work = workOnATriangleAmong(3);

        assertEquals(
                List.of(List.of(-3L, -1L, -2L), List.of(-6L, -4L, -5L)),
                Lists.transform(
                        work.rounds(),
                        round -> Lists.transform(round.distances(), distance -> Math.round(distance / Math.log(2)))));
    }
}
