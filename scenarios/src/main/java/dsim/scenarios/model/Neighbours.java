package dsim.scenarios.model;

import dsim.scenarios.model.Topology.Link;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/// The neighbours of each node in a graph, in ascending order. Loops and repeated links are left out.
final class Neighbours implements IntFunction<List<Integer>> {

    private final int[][] byNode;

    Neighbours(int nodes, List<Link> links) {
        int[] ends = new int[nodes];
        for (Link link : links) {
            ends[link.a()]++;
            ends[link.b()]++;
        }
        byNode = new int[nodes][];
        Arrays.setAll(byNode, node -> new int[ends[node]]);
        for (Link link : links) {
            byNode[link.a()][--ends[link.a()]] = link.b();
            byNode[link.b()][--ends[link.b()]] = link.a();
        }
        Arrays.setAll(byNode, node -> sortedOthers(node, byNode[node]));
    }

    private static int[] sortedOthers(int node, int[] ends) {
        Arrays.sort(ends);
        int kept = 0;
        for (int end : ends) {
            if (end != node && (kept == 0 || end != ends[kept - 1])) {
                ends[kept++] = end;
            }
        }
        return Arrays.copyOf(ends, kept);
    }

    @Override
    public List<Integer> apply(int node) {
        return new SortedList(byNode[node]);
    }

    /// Each send asks whether its receiver is a neighbour, and the centre of a star may have a million neighbours.
    private static final class SortedList extends AbstractList<Integer> implements RandomAccess {

        private final int[] nodes;

        SortedList(int[] nodes) {
            this.nodes = nodes;
        }

        @Override
        public Integer get(int index) {
            return nodes[index];
        }

        @Override
        public int size() {
            return nodes.length;
        }

        @Override
        public boolean contains(Object node) {
            return node instanceof Integer index && Arrays.binarySearch(nodes, index) >= 0;
        }
    }
}
