package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DegreesTest {

    private static double share(DegreeLaw law, long k) {
        return law.survival(k) - law.survival(k + 1);
    }

    @Test
    void matchBarabasiAndAlbertWithoutAnOffset() {
        for (int m : new int[] {1, 2, 5}) {
            for (long k : new long[] {m, m + 1, 10, 1000, 1_000_000}) {
                double survival = m * (m + 1.0) / (k * (k + 1.0));
                assertEquals(survival, Degrees.preferential(m, 0).survival(k), 1e-12 * survival, "m " + m + ", k " + k);
            }
        }
    }

    /** By mpmath 1.3.0 from the closed form with Gamma functions. */
    @Test
    void decreaseMoreSlowlyWithANegativeOffset() {
        DegreeLaw law = Degrees.preferential(2, -1);

        assertEquals(0.6, share(law, 2), 1e-14);
        assertEquals(0.15238095238095238, law.survival(5), 1e-14);
        assertEquals(0.041558441558441558, share(law, 5), 1e-14);
        assertEquals(0.0013444475714265683, law.survival(100), 1e-15);
        assertEquals(2.5, Degrees.preferentialExponent(2, -1));
    }

    @Test
    void haveAMeanOfTwoLinksPerNode() {
        assertEquals(6, mean(Degrees.preferential(3, 0.5)), 1e-3);
        assertEquals(4, mean(Degrees.preferential(2, 4)), 1e-3);
        assertEquals(6, mean(Degrees.uniform(3)), 1e-3);
    }

    private static double mean(DegreeLaw law) {
        return LongStream.rangeClosed(1, 200_000).mapToDouble(law::survival).sum();
    }

    @Test
    void decreaseGeometricallyUnderUniformAttachment() {
        DegreeLaw law = Degrees.uniform(2);

        assertEquals(1, law.survival(2));
        assertEquals(2.0 / 3, law.survival(3), 1e-15);
        assertEquals(4.0 / 9, law.survival(4), 1e-15);
    }

    /** Chi-square against graphs that are really grown, over the frequent degrees. */
    @Tag("proof")
    @Test
    void matchSimulatedGraphs() {
        for (boolean byPreference : new boolean[] {true, false}) {
            DegreeLaw law = byPreference ? Degrees.preferential(2, 0) : Degrees.uniform(2);
            Tally degrees = Tally.of(Samples.grownDegrees(Samples.rng(3), 200_000, 2, byPreference));

            for (int k = 2; k <= 10; k++) {
                double expected = 200_000 * share(law, k);
                assertEquals(expected, degrees.count(degrees.indexOf(k)), 5 * StrictMath.sqrt(expected), "k " + k);
            }
        }
    }

    /** Against the rule played out, with equals in either order. */
    @Test
    void matchTheRuleOfTheHalfGraph() {
        for (int nodes = 1; nodes <= 60; nodes++) {
            for (boolean inclusive : new boolean[] {true, false}) {
                for (boolean oldestFirst : new boolean[] {true, false}) {
                    int[] played = playTopHalf(nodes, inclusive, oldestFirst);

                    assertArrayEquals(played, Degrees.halfGraph(nodes, inclusive));
                }
            }
        }
    }

    private static int[] playTopHalf(int nodes, boolean inclusive, boolean oldestFirst) {
        int[] degrees = new int[nodes];
        for (int newcomer = 1; newcomer < nodes; newcomer++) {
            int links = inclusive ? (newcomer + 1) / 2 : Math.max(1, newcomer / 2);
            List<Integer> known = new ArrayList<>();
            for (int i = 0; i < newcomer; i++) {
                known.add(oldestFirst ? i : newcomer - 1 - i);
            }
            known.sort(Comparator.comparingInt((Integer node) -> -degrees[node]));
            for (int node : known.subList(0, links)) {
                degrees[node]++;
                degrees[newcomer]++;
            }
        }
        Arrays.sort(degrees);
        return degrees;
    }
}
