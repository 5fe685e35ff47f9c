package dsim.scenarios.study;

import dsim.document.Numbers;
import dsim.reports.stats.Tally;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.jgrapht.Graph;

/**
 * The degrees of a user's graph: for each node, the number of other nodes that it has a link with.
 *
 * @param summary what was read and what was left out
 */
public record GraphDegrees(Tally tally, String summary) {

    /** Counts the degrees of a graph that may have loops and repeated edges. */
    public static <V, E> GraphDegrees of(Graph<V, E> graph) {
        Counter counter = new Counter();
        graph.vertexSet().forEach(counter::number);
        graph.edgeSet().forEach(edge -> counter.add(graph.getEdgeSource(edge), graph.getEdgeTarget(edge)));
        return counter.degrees();
    }

    /** Collects edges as pairs of numbers, in far less memory than a graph needs. */
    static final class Counter {
        private final Map<Object, Integer> numbers = new HashMap<>();
        private final LongStream.Builder edges = LongStream.builder();

        private int number(Object node) {
            return numbers.computeIfAbsent(node, any -> numbers.size());
        }

        boolean has(Object node) {
            return numbers.containsKey(node);
        }

        void add(Object source, Object target) {
            int a = number(source);
            int b = number(target);
            edges.add((long) Math.min(a, b) << Integer.SIZE | Math.max(a, b));
        }

        /** Ends the counting. */
        GraphDegrees degrees() {
            long[] sorted = edges.build().sorted().toArray();
            int[] degrees = new int[numbers.size()];
            numbers.clear();
            long links = 0;
            for (int i = 0; i < sorted.length; i++) {
                int low = (int) (sorted[i] >> Integer.SIZE);
                int high = (int) sorted[i];
                if (low != high && (i == 0 || sorted[i] != sorted[i - 1])) {
                    degrees[low]++;
                    degrees[high]++;
                    links++;
                }
            }
            long leftOut = sorted.length - links;
            return new GraphDegrees(
                    Tally.of(degrees),
                    "the degrees of " + Numbers.counted(degrees.length, "node") + " with "
                            + Numbers.counted(links, "undirected link")
                            + (leftOut == 0 ? "" : "; loops and repeated links left out: " + Numbers.grouped(leftOut)));
        }
    }
}
