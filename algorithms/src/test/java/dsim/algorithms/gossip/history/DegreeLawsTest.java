package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.random.Seed;
import dsim.testkit.SeededTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The degrees that the rules build, through seeds and messages, against the exact laws of infinitely many peers, by chi-square
 * at one in a hundred. Degrees of one overlay depend on each other, but scatter less than independent ones would: so the test
 * is on the safe side.
 */
@Tag("proof")
class DegreeLawsTest {

    private static final int PEERS = 3000;

    /** Degrees from so many above the least on are one class. */
    private static final int CLASSES = 12;

    /** Chi-square is greater once in a hundred times with 12 degrees of freedom (12 classes and the rest, less one). */
    private static final double CRITICAL = 26.217;

    /** Some tests look at the same overlay. */
    private static final Map<List<Object>, ImmutableMap<String, Double>> DEGREES = new HashMap<>();

    private static ImmutableMap<String, Double> degrees(Seed seed, Attachment attachment) {
        return DEGREES.computeIfAbsent(List.of(seed, attachment), any -> {
            Classroom classroom = new Classroom(seed, 1, PEERS);
            Overlay overlay = classroom.overlay();
            classroom.with(attachment).run();
            return overlay.degreeDistribution().parts();
        });
    }

    private static void assertLaw(ImmutableMap<String, Double> degrees, int least, IntToDoubleFunction law) {
        double chiSquare = 0;
        double restExpected = PEERS;
        double restFound = PEERS;
        for (int k = least; k < least + CLASSES; k++) {
            double expected = PEERS * law.applyAsDouble(k);
            double found = degrees.getOrDefault(Integer.toString(k), 0.0);
            chiSquare += (found - expected) * (found - expected) / expected;
            restExpected -= expected;
            restFound -= found;
        }
        chiSquare += (restFound - restExpected) * (restFound - restExpected) / restExpected;
        assertTrue(chiSquare < CRITICAL, "chi-square " + chiSquare + " of " + degrees);
    }

    /**
     * P(k) = (2 + a/m) Γ(m+2+a+a/m)/Γ(m+a) · Γ(k+a)/Γ(k+3+a+a/m). From one degree to the next it falls by (k + a)/(k + 3 + a +
     * a/m), from P(m) = (2 + a/m)/(m + 2 + a + a/m).
     */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "2, -1", "3, 3", "3, -1.5"})
    void holdForPreferentialAttachment(int m, double a) {
        double r = a / m;

        assertLaw(degrees(Seed.of(1), new Attachment(Rule.PREFERENTIAL, m, a, 4)), m, k -> {
            double share = (2 + r) / (m + 2 + a + r);
            for (int each = m; each < k; each++) {
                share *= (each + a) / (each + 3 + a + r);
            }
            return share;
        });
    }

    /** The classical special case, as in the papers: 2m(m+1)/(k(k+1)(k+2)). */
    @SeededTest(seeds = 2)
    void holdForTheModelOfBarabasiAndAlbert(Seed seed) {
        assertLaw(degrees(seed, new Attachment(Rule.PREFERENTIAL, 2, 0, 4)), 2, k -> 12.0 / (k * (k + 1.0) * (k + 2)));
    }

    /** P(k) = (1/(m+1)) · (m/(m+1))^(k−m). */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void holdForUniformAttachment(int m) {
        assertLaw(
                degrees(Seed.of(1), new Attachment(Rule.UNIFORM, m, 0, 4)),
                m,
                k -> Math.pow(m / (m + 1.0), k - m) / (m + 1));
    }

    /** So the test can distinguish them. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void distinguishUniformFromPreferentialAttachment(int m) {
        ImmutableMap<String, Double> uniform = degrees(Seed.of(1), new Attachment(Rule.UNIFORM, m, 0, 4));

        assertThrows(
                AssertionError.class, () -> assertLaw(uniform, m, k -> 2.0 * m * (m + 1) / (k * (k + 1.0) * (k + 2))));
    }

    /** The first three peers are a triangle, and each further one has two links: 2N − 3, and none has more than four. */
    @SeededTest(seeds = 3)
    void limitTheDegreesOfCappedAttachment(Seed seed) {
        Classroom classroom = new Classroom(seed, 3, 400);
        Overlay overlay = classroom.overlay();

        classroom.with(new Attachment(Rule.CAPPED_RANDOM, 2, 0, 4)).run();

        assertEquals(2 * 400 - 3, overlay.edges().value().getAsDouble());
        assertEquals(4, overlay.edges().parts().get("degree-max"));
        assertEquals(2, overlay.edges().parts().get("degree-min"));
    }
}
