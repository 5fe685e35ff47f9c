package dsim.algorithms.gossip.study;

import com.google.common.math.IntMath;

/// Weights of the positions 0 to n − 1, with their partial sums: changing one and drawing one take O(log n) each.
final class WeightTree {

    /// Node i is the sum of the nodes 2i and 2i + 1. The weights are the leaves.
    private final double[] sums;

    private final int leaves;

    /// All weights are 0 at first.
    WeightTree(int n) {
        this.leaves = IntMath.ceilingPowerOfTwo(n);
        this.sums = new double[2 * leaves];
    }

    /// Sums are computed anew and not corrected by the difference, so that rounding errors do not add up.
    void set(int position, double weight) {
        sums[leaves + position] = weight;
        for (int node = (leaves + position) / 2; node > 0; node /= 2) {
            sums[node] = sums[2 * node] + sums[2 * node + 1];
        }
    }

    double total() {
        return sums[1];
    }

    /// The first position at which the sum of the weights exceeds a number from 0 to below [#total].
    int find(double number) {
        double rest = number;
        int node = 1;
        while (node < leaves) {
            node *= 2;
            if (rest >= sums[node] && sums[node + 1] > 0) {
                rest -= sums[node];
                node++;
            }
        }
        return node - leaves;
    }
}
