package dsim.scenarios.bench;

import com.google.common.primitives.ImmutableIntArray;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.Exchange;
import dsim.algorithms.arbitrage.exchange.ExchangeConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ExchangeBook;
import dsim.algorithms.arbitrage.protocol.QuoteBoard;
import dsim.algorithms.arbitrage.protocol.QuoteRules;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.alg.shortestpath.BellmanFordShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// The time for one update on an exchange like Binance, with 1,400 pairs and a fee of 0.1 %. The detector's search and
/// JGraphT's Bellman–Ford cover cycles of any length. The scan covers only the triangles of the updated pair.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(
        value = 3,
        jvmArgsAppend = {"-XX:+UseSerialGC", "-Xms512m", "-XX:+AlwaysPreTouch"})
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 10, time = 1)
public class ArbitrageBenchmark {

    private static final int PAIRS = 1400;
    private static final int CURRENCIES = 353;
    private static final int HUBS = 4;
    private static final double FEE = 0.001;

    /// A new price, with the currencies that form a triangle with its pair.
    private record Change(int base, int in, ImmutableIntArray thirds, Ticker ticker) {}

    private final QuoteBoard board = new QuoteBoard(new ArbitrageConfig(
            Optional.of(Address.of("market", 1)),
            new ExchangeConfig(Optional.of(Exchange.KRAKEN), Optional.empty(), Optional.empty(), Optional.empty()),
            Optional.of(FEE),
            Optional.empty(),
            Duration.ofMinutes(9),
            Duration.ofSeconds(3),
            new QuoteRules(Duration.ofSeconds(1), Optional.empty(), QuoteRules.Inverse.UNLESS_QUOTED),
            ArbitrageConfig.Clock.OWN,
            ArbitrageConfig.Search.INCREMENTAL,
            Optional.empty(),
            false,
            true,
            true));
    private final ExchangeBook book = new ExchangeBook(board);
    private final Graph<Integer, DefaultWeightedEdge> graph =
            new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
    private final double[][] weights = new double[CURRENCIES][CURRENCIES];
    private final List<Change> changes = new ArrayList<>();
    private long count;

    /// Each currency is priced in the hubs. Its value wanders by more than the fee, and comes back so that the changes
    /// can repeat.
    @Setup
    public void fillBooks() {
        List<int[]> pairs = new ArrayList<>();
        for (int base = 0; base < CURRENCIES; base++) {
            graph.addVertex(base);
            for (int in = 0; in < Math.min(base, HUBS) && pairs.size() < PAIRS; in++) {
                pairs.add(new int[] {base, in});
                graph.addEdge(base, in);
                graph.addEdge(in, base);
            }
        }
        for (int round = 0; round < 64; round++) {
            for (int[] pair : pairs) {
                changes.add(change(pair[0], pair[1], 2 * Math.PI * round / 64));
            }
        }
        changes.forEach(_ -> detector());
        changes.forEach(_ -> triangleScan());
        changes.forEach(this::weigh);
    }

    private Change change(int base, int in, double phase) {
        double price = Math.exp(0.01 * (base - in) + 0.004 * (Math.sin(phase + base) - Math.sin(phase + in)));
        IntStream thirds = IntStream.range(0, base < HUBS ? CURRENCIES : HUBS)
                .filter(third -> graph.containsEdge(third, base) && graph.containsEdge(third, in));
        return new Change(
                base,
                in,
                ImmutableIntArray.copyOf(thirds),
                new Ticker(Pair.parse("COIN" + base + "/COIN" + in), price * 0.9999, price * 1.0001, 1, 1));
    }

    private Change next() {
        return changes.get((int) (count++ % changes.size()));
    }

    private void weigh(Change change) {
        graph.setEdgeWeight(change.base, change.in, -Math.log(change.ticker.bid() * (1 - FEE)));
        graph.setEdgeWeight(change.in, change.base, Math.log(change.ticker.ask() / (1 - FEE)));
    }

    @Benchmark
    public Object detector() {
        book.put(next().ticker, count);
        return board.update();
    }

    @Benchmark
    public Object jgraphtBellmanFord() {
        weigh(next());
        return new BellmanFordShortestPath<>(graph).getPaths(0);
    }

    @Benchmark
    public double triangleScan() {
        Change change = next();
        int base = change.base;
        int in = change.in;
        weights[base][in] = -Math.log(change.ticker.bid() * (1 - FEE));
        weights[in][base] = Math.log(change.ticker.ask() / (1 - FEE));
        double least = Double.POSITIVE_INFINITY;
        for (int i = 0; i < change.thirds.length(); i++) {
            int third = change.thirds.get(i);
            least = Math.min(least, weights[base][in] + weights[in][third] + weights[third][base]);
            least = Math.min(least, weights[in][base] + weights[base][third] + weights[third][in]);
        }
        return least;
    }
}
