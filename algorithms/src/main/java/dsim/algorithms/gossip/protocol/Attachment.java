package dsim.algorithms.gossip.protocol;

import dsim.algorithm.Param;
import dsim.random.Rng;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The rule by which a newcomer selects its first neighbours among the peers that it knows, and by which a peer refuses
/// further links. `docs/gossip.md` shows the overlay that each rule builds.
public record Attachment(
        @Param(value = "rule by which a newcomer selects its neighbours", byDefault = "top-half")
        Rule attach,

        @Param(
                value = "links that a newcomer requests (uniform, preferential, capped-random)",
                byDefault = "2",
                min = "1",
                max = "1000000")
        int links,

        @Param(value = "offset a in the weight k + a of a peer with k links (preferential)", byDefault = "0")
        double attractiveness,

        @Param(value = "maximum links of a peer (capped-random)", byDefault = "4", min = "1", max = "1000000")
        int mostLinks) {

    public enum Rule {
        /// The n/2 peers of highest degree, ties broken at random; n counts the newcomer.
        TOP_HALF,
        /// Like [#TOP_HALF], but n does not count the newcomer. A newcomer that knows any peer requests at least one
        /// link: otherwise the second peer would request ⌊1/2⌋ = 0.
        TOP_HALF_EXCLUSIVE,
        /// Random peers with equal probability: the null hypothesis, with exponentially decreasing degrees.
        UNIFORM,
        /// Random peers with weight k + a, k being their degree.
        ///
        /// Source: A.-L. Barabási, R. Albert, _Emergence of Scaling in Random Networks_, Science 286, 1999 (a = 0); S.
        /// N. Dorogovtsev, J. F. F. Mendes, A. N. Samukhin, _Structure of Growing Networks with Preferential Linking_,
        /// Phys. Rev. Lett. 85, 2000: P(k) decreases as k^−(3 + a/m).
        PREFERENTIAL,
        /// Random peers below the maximum; a peer at the maximum refuses.
        CAPPED_RANDOM,
        /// All peers: the complete graph that the theory of epidemics assumes.
        EVERYBODY
    }

    public Attachment {
        if (attach == Rule.PREFERENTIAL && attractiveness <= -links) {
            throw new IllegalArgumentException("attractiveness (" + attractiveness + ") must be greater than -links ("
                    + -links + "): a peer with that many links would have no weight");
        }
        if (attach == Rule.CAPPED_RANDOM && mostLinks < links) {
            throw new IllegalArgumentException(
                    "most-links (" + mostLinks + ") must not be less than links (" + links + ")");
        }
    }

    /// The number of links that a newcomer requests; at most `known`, the number of peers that it knows.
    public int wanted(int known) {
        return switch (attach) {
            case TOP_HALF -> (known + 1) / 2;
            case TOP_HALF_EXCLUSIVE -> Math.min(known, Math.max(1, known / 2));
            case UNIFORM, PREFERENTIAL, CAPPED_RANDOM -> Math.min(links, known);
            case EVERYBODY -> known;
        };
    }

    /// Selects peers.
    ///
    /// @param count the number of peers wanted, at most all
    /// @return the positions of the selected peers, distinct; fewer than wanted if no more are eligible
    public int[] choose(KnownPeers known, int count, Rng rng) {
        return switch (attach) {
            case TOP_HALF, TOP_HALF_EXCLUSIVE -> highestDegrees(known, count, rng);
            case UNIFORM -> sample(eligible(known, 0, Integer.MAX_VALUE), count, rng);
            case PREFERENTIAL -> weightedSample(known, count, rng);
            case CAPPED_RANDOM -> {
                int[] eligible = eligible(known, 0, mostLinks - 1);
                yield sample(eligible, Math.min(count, eligible.length), rng);
            }
            case EVERYBODY -> Arrays.copyOf(eligible(known, 0, Integer.MAX_VALUE), count);
        };
    }

    /// Whether a peer with this number of links accepts one more.
    public boolean hasRoom(int currentLinks) {
        return attach != Rule.CAPPED_RANDOM || currentLinks < mostLinks;
    }

    /// Whether it is the rule of the course assignment, in either reading.
    public boolean isTopHalf() {
        return attach == Rule.TOP_HALF || attach == Rule.TOP_HALF_EXCLUSIVE;
    }

    private static int[] highestDegrees(KnownPeers known, int count, Rng rng) {
        int least = known.degreeOfRank(count);
        int[] above = eligible(known, least + 1, Integer.MAX_VALUE);
        int[] chosen = Arrays.copyOf(above, count);
        int[] rest = sample(eligible(known, least, least), count - above.length, rng);
        System.arraycopy(rest, 0, chosen, above.length, rest.length);
        return chosen;
    }

    private int[] weightedSample(KnownPeers known, int count, Rng rng) {
        double[] weights = new double[known.size()];
        for (int position = 0; position < weights.length; position++) {
            double weight = known.degree(position) + attractiveness;
            weights[position] = weight > 0 ? weight : 0;
        }
        int[] chosen = new int[count];
        for (int i = 0; i < count; i++) {
            chosen[i] = weighted(weights, chosen, i, rng);
            weights[chosen[i]] = 0;
        }
        return chosen;
    }

    /// A position drawn by weight; with equal probability if no weight is left.
    private static int weighted(double[] weights, int[] taken, int size, Rng rng) {
        double total = 0;
        for (double weight : weights) {
            total += weight;
        }
        if (total == 0) {
            int[] free = IntStream.range(0, weights.length)
                    .filter(position -> Arrays.stream(taken, 0, size).noneMatch(each -> each == position))
                    .toArray();
            return free[rng.below(free.length)];
        }
        double left = rng.nextDouble() * total;
        int last = 0;
        for (int position = 0; position < weights.length; position++) {
            if (weights[position] > 0) {
                last = position;
                left -= weights[position];
                if (left < 0) {
                    return position;
                }
            }
        }
        return last;
    }

    /// The positions of the peers whose degree is in a range.
    private static int[] eligible(KnownPeers known, int least, int most) {
        int[] positions = new int[known.size()];
        int count = 0;
        for (int position = 0; position < positions.length; position++) {
            if (known.degree(position) >= least && known.degree(position) <= most) {
                positions[count++] = position;
            }
        }
        return Arrays.copyOf(positions, count);
    }

    /// A random sample without replacement: the beginning of a Fisher-Yates shuffle.
    private static int[] sample(int[] positions, int count, Rng rng) {
        for (int i = 0; i < count; i++) {
            int other = i + rng.below(positions.length - i);
            int moved = positions[i];
            positions[i] = positions[other];
            positions[other] = moved;
        }
        return Arrays.copyOf(positions, count);
    }
}
