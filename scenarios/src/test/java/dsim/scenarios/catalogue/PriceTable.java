package dsim.scenarios.catalogue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.BellmanFordShortestPath;
import org.jgrapht.alg.shortestpath.NegativeCycleDetectedException;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;

/// A generated table of rounded prices, with JGraphT's opinion of it. The seed's lowest four bits choose the kind of
/// table. From the seed 64 on, the smallest prices have a single digit, and the planted gain is between 0.5 % and 3 %.
final class PriceTable {

    private record Row(String base, String quote, BigDecimal price) {}

    private final List<Row> rows = new ArrayList<>();
    private final boolean hasBothDirections;
    private final int decimals;
    private final List<String> planted;

    PriceTable(int currencies, int seed) {
        SplittableRandom random = new SplittableRandom(1000L * currencies + seed);
        boolean isPlanted = (seed & 1) != 0;
        hasBothDirections = (seed & 2) != 0;
        double spread = hasBothDirections && (seed & 4) != 0 ? 0.004 : 0;
        boolean isSparse = (seed & 8) != 0;
        boolean isHard = seed >= 64;
        decimals = isHard ? random.nextInt(4, 6) : random.nextInt(3, 9);
        double gain = isHard ? 1.005 + 0.025 * Math.pow(random.nextDouble(), 2) : 1.03;
        int smallestInLastDigits = isHard ? 1 : 400;
        double[] values = random.doubles(currencies)
                .map(share -> Math.pow(Math.pow(10, decimals) / smallestInLastDigits, share))
                .toArray();
        int cheap = random.nextInt(currencies - 1);
        planted = List.of(name(cheap), name(cheap + 1));
        for (int from = 0; from < currencies; from++) {
            for (int to = hasBothDirections ? 0 : from; to < currencies; to++) {
                boolean isQuoted = !isSparse || Math.abs(from - to) == 1 || (from + to) % 7 == 2;
                if (from != to && isQuoted) {
                    boolean isOff = isPlanted && Math.min(from, to) == cheap && Math.max(from, to) == cheap + 1;
                    double price = values[from]
                            / values[to]
                            * (1 - spread * random.nextDouble())
                            * Math.pow(gain, isOff ? to - from : 0);
                    rows.add(new Row(
                            name(from),
                            name(to),
                            BigDecimal.valueOf(price).setScale(decimals, RoundingMode.HALF_EVEN)));
                }
            }
        }
    }

    static String name(int currency) {
        return "C" + (char) ('A' + currency / 26) + (char) ('A' + currency % 26);
    }

    /// The currencies of the exchange that pays too much, if the table has such an exchange.
    List<String> planted() {
        return planted;
    }

    String csv() {
        return rows.stream()
                .map(row -> row.base + "," + row.quote + "," + row.price.toPlainString() + "\n")
                .collect(Collectors.joining("", "base,quote,price\n", ""));
    }

    /// The rows without a header, each with a time.
    String rowsAt(int second) {
        return csv().lines().skip(1).map(row -> second + "," + row + "\n").collect(Collectors.joining());
    }

    /// Whether a cycle pays, however the prices were rounded.
    boolean hasClearOpportunity() {
        return hasCycle(price -> 1e-6 - Math.log1p(-0.501 * Math.pow(10, -decimals) / price));
    }

    /// Whether a cycle pays although each exchange costs a share that depends on its price.
    boolean hasCycle(DoubleUnaryOperator fee) {
        Graph<String, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        for (Row row : rows) {
            double price = row.price.doubleValue();
            Graphs.addEdgeWithVertices(graph, row.base, row.quote, fee.applyAsDouble(price) - Math.log(price));
            if (!hasBothDirections) {
                Graphs.addEdgeWithVertices(graph, row.quote, row.base, fee.applyAsDouble(price) + Math.log(price));
            }
        }
        try {
            new BellmanFordShortestPath<>(graph, 1e-13).getPaths(name(0));
            return false;
        } catch (NegativeCycleDetectedException _) {
            return true;
        }
    }
}
