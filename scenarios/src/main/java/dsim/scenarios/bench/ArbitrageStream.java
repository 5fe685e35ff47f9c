package dsim.scenarios.bench;

import dsim.algorithms.arbitrage.protocol.ArbitrageConfig.Search;
import dsim.algorithms.arbitrage.protocol.QuoteBoard;
import dsim.algorithms.arbitrage.protocol.QuoteRules;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jgrapht.alg.shortestpath.BellmanFordShortestPath;
import org.jgrapht.alg.shortestpath.NegativeCycleDetectedException;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;

/// Arbitrage detection in a stream of quotes: N currencies, each pair quoted in both directions with a spread of 0.1 %,
/// one datagram of 50 quotes per millisecond; one pair in a thousand is 1 % off. Each datagram is followed by a search
/// for a negative cycle. The baseline updates a JGraphT graph and runs its Bellman-Ford from an additional source
/// vertex; its quotes do not expire.
final class ArbitrageStream implements Workload.Execution {

    /// The number of datagrams between two reads of the clock, which is coarse.
    private static final int DATAGRAMS = 5000;

    private static final int DATAGRAMS_MIN = 20;
    private static final int PAIRS = 25;
    private static final double OFF_SHARE = 0.001;
    private static final double OFF = 1.01;
    private static final double BID = 0.9995;
    private static final double STEP = 1e-6;
    private static final long MICROS = 1000;

    private static final QuoteRules RULES =
            new QuoteRules(Duration.ofMillis(1500), 1e-12, QuoteRules.Inverse.UNLESS_QUOTED);

    /// A detector that receives quotes.
    private interface Detector {
        void detect(List<Quote> datagram, long nowMicros);
    }

    private final Rng rng = new Rng(StreamKey.of(Seed.of(1), "quotes"));
    private final double[] values;
    private final Detector detector;
    private final int count;
    private final List<List<Quote>> datagrams = new ArrayList<>();
    private long nowMicros;

    static ArbitrageStream incremental(Engine engine, int size) {
        return new ArbitrageStream(engine, size, Search.INCREMENTAL);
    }

    static ArbitrageStream bellmanFord(Engine engine, int size) {
        return new ArbitrageStream(engine, size, Search.BELLMAN_FORD);
    }

    private ArbitrageStream(Engine engine, int size, Search search) {
        this.values = new double[size];
        for (int i = 0; i < size; i++) {
            values[i] = 0.01 + 10 * rng.nextDouble();
        }
        this.count = engine == Engine.BASELINE || search == Search.BELLMAN_FORD
                ? Math.max(DATAGRAMS_MIN, DATAGRAMS * 10 / (size * size))
                : DATAGRAMS;
        this.detector = engine == Engine.BASELINE ? baseline(size) : ours(search);
        quoteAll(size);
    }

    /// Quotes every pair once to fill the table.
    private void quoteAll(int size) {
        List<Quote> all = new ArrayList<>();
        for (int base = 0; base < size; base++) {
            for (int in = 0; in < size; in++) {
                if (base != in) {
                    all.add(quote(base, in, 1));
                }
            }
        }
        detector.detect(all, nowMicros);
    }

    private Quote quote(int base, int in, double off) {
        return new Quote(nowMicros, new Currency(base), new Currency(in), values[base] / values[in] * BID * off);
    }

    @Override
    public void prepare() {
        datagrams.clear();
        for (int i = 0; i < count; i++) {
            nowMicros += MICROS;
            List<Quote> datagram = new ArrayList<>(2 * PAIRS);
            for (int k = 0; k < PAIRS; k++) {
                int base = rng.below(values.length);
                int in = (base + 1 + rng.below(values.length - 1)) % values.length;
                values[base] *= 1 + STEP * rng.gaussian();
                datagram.add(quote(base, in, rng.chance(OFF_SHARE) ? OFF : 1));
                datagram.add(quote(in, base, 1));
            }
            datagrams.add(datagram);
        }
    }

    @Override
    public long advance() {
        for (List<Quote> datagram : datagrams) {
            detector.detect(datagram, datagram.getFirst().micros());
        }
        return 2L * PAIRS * count;
    }

    private static Detector ours(Search search) {
        QuoteBoard board = new QuoteBoard(RULES, search);
        return (datagram, nowMicros) -> {
            for (Quote quote : datagram) {
                board.put(quote, nowMicros);
            }
            board.update(nowMicros);
        };
    }

    private static Detector baseline(int size) {
        SimpleDirectedWeightedGraph<Integer, DefaultWeightedEdge> graph =
                new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        Integer source = -1;
        graph.addVertex(source);
        for (int i = 0; i < size; i++) {
            graph.addVertex(i);
            graph.setEdgeWeight(graph.addEdge(source, i), 0);
        }
        return (datagram, _) -> {
            for (Quote quote : datagram) {
                DefaultWeightedEdge edge =
                        graph.getEdge(quote.base().number(), quote.in().number());
                if (edge == null) {
                    edge = graph.addEdge(quote.base().number(), quote.in().number());
                }
                graph.setEdgeWeight(edge, -StrictMath.log(quote.price()));
            }
            try {
                new BellmanFordShortestPath<>(graph, 1e-12).getPaths(source);
            } catch (NegativeCycleDetectedException found) {
                found.getCycle();
            }
        };
    }
}
