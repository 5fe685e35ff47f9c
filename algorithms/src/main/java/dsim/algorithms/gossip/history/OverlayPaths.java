package dsim.algorithms.gossip.history;

import java.util.Arrays;

/// Connected components and diameter of an undirected graph. The diameter is measured in the largest component.
///
/// The diameter is exact where the bounds meet within {@value #BUDGET} steps, a step being one look at a link: for up
/// to some 10,000 vertices, and for larger graphs with a vertex near to all others.
///
/// Source: P. Crescenzi, R. Grossi, M. Habib, L. Lanzi, A. Marino, _On computing the diameter of real-world undirected
/// graphs_, Theor. Comput. Sci. 514, 2013 (iFUB, from the vertex of the highest degree). 64 vertices are searched from
/// at once, after M. Then et al., _The more the merrier: efficient multi-source graph traversal_, PVLDB 8(4), 2014.
///
/// JGraphT, with which the tests compare this, needs 33 s for the diameter of 1,500 vertices with two links each, and
/// 245 bytes for a link: 6 GB for 10,000 peers that join by the top half.
///
/// @param components number of components
/// @param largest number of vertices of the largest component
/// @param least lower bound of the diameter
/// @param most upper bound of the diameter
record OverlayPaths(int components, int largest, int least, int most) {

    private static final long BUDGET = 10_000_000;
    private static final int UNSEEN = -1;

    /// Searches a graph.
    ///
    /// @param neighbours the neighbours of each vertex
    static OverlayPaths of(int[][] neighbours) {
        return new Search(neighbours).result();
    }

    private static final class Search {
        private final int[][] neighbours;
        private final int[] distances;
        private final int[] queue;
        private int reached;
        private long steps;

        Search(int[][] neighbours) {
            this.neighbours = neighbours;
            this.distances = new int[neighbours.length];
            this.queue = new int[neighbours.length];
        }

        OverlayPaths result() {
            int components = 0;
            int hub = UNSEEN;
            int largest = 0;
            Arrays.fill(distances, UNSEEN);
            for (int vertex = 0; vertex < distances.length; vertex++) {
                if (distances[vertex] == UNSEEN) {
                    components++;
                    eccentricity(vertex);
                    if (reached > largest) {
                        largest = reached;
                        hub = hub();
                    }
                }
            }
            return hub == UNSEEN ? new OverlayPaths(0, 0, 0, 0) : diameter(components, largest, hub);
        }

        /// The first vertex of highest degree in the component that was searched last.
        private int hub() {
            return Arrays.stream(queue, 0, reached)
                    .reduce((best, each) -> neighbours[each].length > neighbours[best].length ? each : best)
                    .orElseThrow();
        }

        private OverlayPaths diameter(int components, int largest, int hub) {
            Arrays.fill(distances, UNSEEN);
            int least = eccentricity(hub);
            int to = reached;
            for (int level = least; level > 0 && least <= 2 * level; level--) {
                while (to > 0 && distances[queue[to - 1]] == level && least < 2 * level) {
                    if (steps > BUDGET) {
                        return new OverlayPaths(components, largest, least, 2 * level);
                    }
                    int from = Math.max(0, to - Long.SIZE);
                    while (distances[queue[from]] < level) {
                        from++;
                    }
                    least = Math.max(least, eccentricity(Arrays.copyOfRange(queue, from, to)));
                    to = from;
                }
            }
            return new OverlayPaths(components, largest, least, least);
        }

        /// The distance of the vertex furthest from the start: a breadth-first search among vertices not yet seen.
        private int eccentricity(int start) {
            distances[start] = 0;
            queue[0] = start;
            reached = 1;
            for (int i = 0; i < reached; i++) {
                int vertex = queue[i];
                for (int other : neighbours[vertex]) {
                    if (distances[other] == UNSEEN) {
                        distances[other] = distances[vertex] + 1;
                        queue[reached++] = other;
                    }
                }
            }
            return distances[queue[reached - 1]];
        }

        /// The greatest eccentricity of up to 64 vertices: a breadth-first search from each, in one bit of each word.
        private int eccentricity(int[] starts) {
            long[] seen = new long[neighbours.length];
            for (int i = 0; i < starts.length; i++) {
                seen[starts[i]] = 1L << i;
            }
            long all = -1L >>> (Long.SIZE - starts.length);
            long[] last = Arrays.copyOf(seen, seen.length); // the compiled simulator cannot clone a long[]
            long[] next = new long[neighbours.length];
            for (int distance = 0; ; distance++) {
                long found = 0;
                for (int i = 0; i < reached; i++) {
                    int vertex = queue[i];
                    long now = 0;
                    if (seen[vertex] != all) {
                        for (int other : neighbours[vertex]) {
                            now |= last[other];
                        }
                        now &= ~seen[vertex];
                        seen[vertex] |= now;
                        found |= now;
                        steps += neighbours[vertex].length;
                    }
                    next[vertex] = now;
                }
                if (found == 0) {
                    return distance;
                }
                long[] spare = last;
                last = next;
                next = spare;
            }
        }
    }
}
