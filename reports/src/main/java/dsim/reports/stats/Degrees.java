package dsim.reports.stats;

import org.apache.commons.math3.special.Beta;

/// Exact degree distributions of undirected graphs that grow by one node at a time. The links of a new node go to
/// distinct nodes.
public final class Degrees {

    private Degrees() {}

    /// Preferential attachment: each of m links goes to a node with probability proportional to its degree + a. Only
    /// the tail follows a power law, with exponent 3 + a/m: P(k) = (2 + a/m) Γ(m + 2 + a + a/m)/Γ(m + a) Γ(k + a)/Γ(k +
    /// 3 + a + a/m). For a = 0 it is 2m(m + 1)/(k(k + 1)(k + 2)), the graph of Barabási and Albert.
    ///
    /// Source: S. N. Dorogovtsev, J. F. F. Mendes, A. N. Samukhin, _Structure of Growing Networks with Preferential
    /// Linking_, Physical Review Letters 85, 2000.
    ///
    /// @param m the number of links of a new node, 1 or more
    /// @param a the initial attractiveness, above -m
    public static DegreeLaw preferential(int m, double a) {
        double fall = preferentialExponent(m, a) - 1;
        return degree -> degree <= m ? 1 : StrictMath.exp(Beta.logBeta(degree + a, fall) - Beta.logBeta(m + a, fall));
    }

    /// Uniform attachment: each of m links goes to a uniformly random node. The distribution is exponential, P(k) =
    /// 1/(m + 1) (m/(m + 1))<sup>k - m</sup>. It is the null hypothesis for a power law.
    ///
    /// @param m the number of links of a new node, 1 or more
    public static DegreeLaw uniform(int m) {
        return degree -> degree <= m ? 1 : StrictMath.exp((degree - m) * -StrictMath.log1p(1.0 / m));
    }

    /// The exponent of the tail of [#preferential]: 3 + a/m.
    public static double preferentialExponent(int m, double a) {
        return 3 + a / m;
    }

    /// The sorted degrees of the half graph, which results from the rule "connect to the top n/2 of the known peers,
    /// sorted by degree". They are evenly distributed, independent of the order of nodes with equal degree.
    ///
    /// @param nodes 1 or more
    /// @param inclusive whether n includes the new node. If so, it makes ⌊n/2⌋ links, and the degrees are 1 to nodes -
    ///     1 with ⌊nodes/2⌋ twice. Otherwise it makes ⌊n/2⌋ links but at least one, which gives the graph of one node
    ///     less with an additional leaf at the node of highest degree
    public static int[] halfGraph(int nodes, boolean inclusive) {
        int[] degrees = new int[nodes];
        if (nodes > 1 && inclusive) {
            for (int i = 0; i < nodes; i++) {
                degrees[i] = i < nodes / 2 ? i + 1 : i;
            }
        } else if (nodes > 1) {
            System.arraycopy(halfGraph(nodes - 1, true), 0, degrees, 1, nodes - 1);
            degrees[0] = 1;
            degrees[nodes - 1]++;
        }
        return degrees;
    }
}
