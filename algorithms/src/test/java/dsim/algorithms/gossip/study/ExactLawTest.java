package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.DegreeLaw;
import dsim.reports.stats.Degrees;
import dsim.reports.stats.Tally;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The degrees come from the closed forms of Barabási and Albert, and of Dorogovtsev, Mendes and Samukhin. No overlay grows here. */
class ExactLawTest {

    private static final int DEGREE_MAX = 3000;
    private static final int STUDIES = 100;

    private final Random random = new Random(1);

    /** P(k) = 2m(m + 1)/(k(k + 1)(k + 2)) has the exponent 3. */
    @ParameterizedTest
    @CsvSource({"1", "2", "5"})
    void findsThreeInTheSharesOfBarabasiAndAlbert(int m) {
        Map<Double, Long> peers = new TreeMap<>();
        for (double k = m; k <= 5 * DEGREE_MAX; k++) {
            peers.put(k, Math.round(1e15 * 2 * m * (m + 1) / (k * (k + 1) * (k + 2))));
        }

        Exponent fit =
                ExactLaw.fit(Collections.nCopies(5, Tally.ofCounts(peers)), m).orElseThrow();

        assertEquals(3, fit.value(), 0.005);
    }

    /** If 95 % of the intervals are right, fewer than 88 of 100 are right once in 700 times. */
    @ParameterizedTest
    @CsvSource({"2, 0, 3", "2, -1, 2.5", "2, 2, 4", "1, 0, 3"})
    void containsTheExponentOfDrawnDegreesAsOftenAsItSays(int m, double a, double exponent) {
        long right = fits(Degrees.preferential(m, a), m)
                .flatMap(Optional::stream)
                .filter(fit -> fit.low() <= exponent && exponent <= fit.high())
                .count();

        assertTrue(right >= 88, right + " of " + STUDIES);
    }

    /**
     * Half of the fits are then 0, and the others are the upper half of a normal law. Student's interval of five such values lies above 0
     * in 6.2 % of the cases, so more than 14 of 100 do so once in 900 times.
     */
    @Test
    void seldomFindsAPowerLawInExponentialDegrees() {
        long wrong = fits(Degrees.uniform(2), 2).filter(Optional::isPresent).count();

        assertTrue(wrong <= 14, wrong + " of " + STUDIES);
    }

    @Test
    void findsNoPowerLawInEqualDegrees() {
        Tally regular = Tally.ofCounts(Map.of(4.0, 1000L));

        assertEquals(Optional.empty(), ExactLaw.fit(Collections.nCopies(5, regular), 2));
    }

    @ParameterizedTest
    @CsvSource({
        "5, 1000, 1, true",
        "4, 1000, 1, false",
        "5, 999, 1, false",
        "5, 1500, 3, true",
        "5, 1499, 3, false",
    })
    void needsEnoughOverlaysAndPeers(int count, int peers, int m, boolean isFitted) {
        List<Tally> overlays =
                overlays(Degrees.preferential(m, 0), peers).limit(count).toList();

        assertEquals(isFitted, ExactLaw.fit(overlays, m).isPresent());
    }

    private Stream<Optional<Exponent>> fits(DegreeLaw law, int m) {
        List<Tally> overlays = overlays(law, 1000).limit(5 * STUDIES).toList();
        return IntStream.range(0, STUDIES).mapToObj(i -> ExactLaw.fit(overlays.subList(5 * i, 5 * i + 5), m));
    }

    private Stream<Tally> overlays(DegreeLaw law, int peers) {
        double[] survival =
                IntStream.rangeClosed(1, DEGREE_MAX).mapToDouble(law::survival).toArray();
        return Stream.generate(() -> Tally.of(
                random.doubles(peers).mapToInt(u -> degree(survival, u)).toArray()));
    }

    private static int degree(double[] survival, double u) {
        int degree = 0;
        while (degree < survival.length && survival[degree] > u) {
            degree++;
        }
        return degree;
    }
}
