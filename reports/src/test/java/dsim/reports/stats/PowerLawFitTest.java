package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Rng;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PowerLawFitTest {

    /** Published with the program plfit (T. Nepusz), whose test suite gives alpha, x_min, log-likelihood and D. */
    @Test
    void matchesPublishedFitsOfNeurons() {
        assertFit("celegans-in-degrees.txt", 2.9967, 10, 80, 0.04448, -245.14869);
        assertFit("celegans-out-degrees.txt", 3.3778, 11, 80, 0.08515, -232.80207);
        assertFit("celegans-degrees.txt", 3.29264, 18, 91, 0.04760, -315.78214);
    }

    private static void assertFit(String name, double alpha, double xMin, long tail, double d, double likelihood) {
        Tally tally = Samples.published(name);

        PowerLawFit fit = PowerLawFit.of(Scale.DISCRETE, tally);

        assertEquals(alpha, fit.alpha(), 0.0006, name);
        assertEquals(xMin, fit.xMin(), name);
        assertEquals(tail, fit.tail(), name);
        assertEquals(297, fit.n(), name);
        assertEquals(d, fit.distance(), 1e-4, name);
        assertEquals(likelihood, Tail.of(tally, xMin).sum(fit.law()::logLikelihood), 1e-4, name);
    }

    /** Clauset, Shalizi, Newman (2009), table 3: 211 blackouts, alpha 2.3(3) from 230 thousand up, 59 in the tail. */
    @Test
    void matchesThePublishedFitOfBlackouts() {
        Tally tally = Samples.published("blackouts.txt");

        PowerLawFit fit = PowerLawFit.of(Scale.CONTINUOUS, tally);

        assertEquals(2.27, fit.alpha(), 0.005);
        assertEquals(230_000, fit.xMin());
        assertEquals(59, fit.tail());
        assertEquals(211, fit.n());
        assertEquals(0.0607, fit.distance(), 5e-5);
    }

    @Test
    void matchesAnExhaustiveSearch() {
        for (int seed = 1; seed <= 25; seed++) {
            Rng rng = Samples.rng(seed);
            double[] values = Samples.logNormal(rng, 1.5, 1, 60 + rng.below(100));
            Tally tally = Tally.of(values);

            PowerLawFit fit = PowerLawFit.of(Scale.DISCRETE, tally);

            double best = Double.POSITIVE_INFINITY;
            double bestXMin = 0;
            double[] sorted = Arrays.stream(values).filter(x -> x > 0).sorted().toArray();
            double[] candidates = Arrays.stream(sorted).distinct().toArray();
            for (int i = 0; i < candidates.length - 1; i++) {
                double xMin = candidates[i];
                double distance = slowDistance(
                        PowerLawFit.from(Scale.DISCRETE, tally, xMin).law(),
                        Arrays.stream(sorted).filter(x -> x >= xMin).toArray());
                if (distance < best - 1e-12) {
                    best = distance;
                    bestXMin = xMin;
                }
            }
            assertEquals(best, fit.distance(), 1e-12, "seed " + seed);
            assertEquals(bestXMin, fit.xMin(), "seed " + seed);
        }
    }

    /** The largest difference over every single whole number, each probability added up. */
    private static double slowDistance(PowerLaw law, double[] tail) {
        double largest = 0;
        double below = 0;
        for (double x = law.xMin(); x <= tail[tail.length - 1]; x++) {
            double at = x;
            below += StrictMath.exp(law.logLikelihood(x));
            double observed =
                    (double) Arrays.stream(tail).filter(value -> value <= at).count() / tail.length;
            largest = StrictMath.max(largest, StrictMath.abs(observed - below));
        }
        return largest;
    }

    @Tag("proof")
    @Test
    void estimatesTheExponent() {
        int outside = 0;
        double standardised = 0;
        for (int seed = 1; seed <= 200; seed++) {
            PowerLaw law = new PowerLaw(Scale.DISCRETE, 2.5, 3);
            Tally tally = Tally.of(Samples.ofPowerLaw(Samples.rng(seed), law, 2000));

            PowerLawFit fit = PowerLawFit.from(Scale.DISCRETE, tally, 3);

            double error = (fit.alpha() - 2.5) / fit.standardError();
            outside += StrictMath.abs(error) > 3 ? 1 : 0;
            standardised += error * error;
        }
        // Of 200 standard normal numbers more than 3 are beyond 3 once in 500 times; their mean square is 1 ± 0.3.
        assertTrue(outside <= 3, outside + " of 200 beyond three standard errors");
        assertEquals(1, standardised / 200, 0.3);
    }

    @Test
    void estimatesXMin() {
        int close = 0;
        for (int seed = 1; seed <= 20; seed++) {
            Rng rng = Samples.rng(seed);
            double[] tail = Samples.ofPowerLaw(rng, new PowerLaw(Scale.DISCRETE, 2.5, 20), 5000);
            double[] values = Arrays.copyOf(tail, 10_000);
            for (int i = 5000; i < values.length; i++) {
                values[i] = 1 + rng.below(19);
            }

            PowerLawFit fit = PowerLawFit.of(Scale.DISCRETE, Tally.of(values));

            close += fit.xMin() >= 20 && fit.xMin() <= 30 ? 1 : 0;
            assertEquals(2.5, fit.alpha(), 6 * fit.standardError(), "seed " + seed);
        }
        assertTrue(close >= 15, close + " of 20 close to 20");
    }

    @Test
    void hasDistanceZeroForExactData() {
        PowerLaw law = new PowerLaw(Scale.DISCRETE, 3, 1);
        double[] values = new double[100_000];
        long[] counts = new long[values.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = i + 1;
            counts[i] = Math.round(1e17 * StrictMath.exp(law.logLikelihood(i + 1)));
        }

        PowerLawFit fit = PowerLawFit.from(Scale.DISCRETE, Tally.ofCounts(values, counts), 1);

        // What is missing beyond 100,000 is a share of 4e-11.
        assertEquals(3, fit.alpha(), 1e-8);
        assertEquals(0, fit.distance(), 1e-9);
    }

    @Test
    void ignoresZeros() {
        PowerLawFit with = PowerLawFit.of(Scale.DISCRETE, Tally.of(0, 0, 0, 1, 1, 1, 2, 2, 3, 7));
        PowerLawFit without = PowerLawFit.of(Scale.DISCRETE, Tally.of(1, 1, 1, 2, 2, 3, 7));

        assertEquals(without.alpha(), with.alpha());
        assertEquals(without.tail(), with.tail());
        assertEquals(10, with.n());
    }

    @Test
    void acceptsAnUnobservedXMin() {
        Tally tally = Tally.of(1, 6, 6, 8, 11, 40);

        PowerLawFit fit = PowerLawFit.from(Scale.DISCRETE, tally, 5);

        assertEquals(5, fit.tail());
        assertEquals(slowDistance(fit.law(), new double[] {6, 6, 8, 11, 40}), fit.distance(), 1e-12);
    }

    @Tag("proof")
    @Test
    void fitsAMillionDistinctValues() {
        Rng rng = Samples.rng(3);
        double[] values = new double[1_000_000];
        Arrays.setAll(values, i -> StrictMath.exp(rng.gaussian()));

        PowerLawFit fit = PowerLawFit.of(Scale.CONTINUOUS, Tally.of(values));

        // The local exponent of a log-normal law, 1 + (ln x - mu)/sigma^2 and more, is about 4 far out in its tail.
        assertTrue(fit.alpha() > 3.5 && fit.alpha() < 5.5, () -> "alpha " + fit.alpha());
        assertTrue(fit.xMin() > 5, () -> "x_min " + fit.xMin());
    }

    @Test
    void rejectsInvalidData() {
        Tally one = Tally.of(0, 0, 4, 4, 4);

        IllegalArgumentException none =
                assertThrows(IllegalArgumentException.class, () -> PowerLawFit.of(Scale.DISCRETE, one));
        IllegalArgumentException above =
                assertThrows(IllegalArgumentException.class, () -> PowerLawFit.from(Scale.DISCRETE, one, 9));
        IllegalArgumentException real =
                assertThrows(IllegalArgumentException.class, () -> PowerLawFit.of(Scale.DISCRETE, Tally.of(1, 2.5, 3)));

        assertEquals("a fit needs at least two distinct values above 0, not 1", none.getMessage());
        assertEquals("a fit needs at least two distinct values from x_min = 9 up, not 0", above.getMessage());
        assertEquals("a discrete law needs integers, but some values are not", real.getMessage());
    }
}
