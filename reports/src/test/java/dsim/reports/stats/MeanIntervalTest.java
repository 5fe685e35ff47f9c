package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.MeanInterval.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.ChiSquaredDistribution;
import org.apache.commons.math3.special.Erf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MeanIntervalTest {

    /** Of a log-normal latency whose 99th percentile is 200 times its median. */
    private static final double SIGMA = 2.28;

    private static final int SAMPLES = 1000;

    /** The share of samples whose interval may miss the mean, for the laws with which the manual admits a shortfall. */
    private static final Map<String, Double> MISSES_OF_HEAVY_TAILS =
            Map.of("skewed to the left", 0.12, "Pareto", 0.25, "latency", 0.3, "Cristian's error", 0.3);

    /** A distribution with its mean in closed form. */
    record Law(String name, Kind kind, double mean, ToDoubleFunction<Random> draw) {

        double[] sample(Random random, int n) {
            return DoubleStream.generate(() -> draw.applyAsDouble(random))
                    .limit(n)
                    .toArray();
        }
    }

    private static double event(Random random, double probability) {
        return random.nextDouble() < probability ? 1 : 0;
    }

    private static double logNormal(Random random, double sigma) {
        return StrictMath.exp(sigma * random.nextGaussian());
    }

    static List<Law> laws() {
        double latency = StrictMath.exp(SIGMA * SIGMA / 2);
        return List.of(
                new Law("normal", Kind.AMOUNT, 10, r -> 10 + r.nextGaussian()),
                new Law("rare event", Kind.AMOUNT, 0.0199, r -> event(r, 0.0199)),
                new Law("very rare event", Kind.AMOUNT, 0.002, r -> event(r, 0.002)),
                new Law("rare count", Kind.AMOUNT, 0.15, r -> event(r, 0.05) + event(r, 0.05) + event(r, 0.05)),
                new Law("almost constant", Kind.AMOUNT, 48, r -> 47 + 20 * event(r, 0.05) * r.nextExponential()),
                new Law("share near 1", Kind.SHARE, 0.98, r -> 1 - event(r, 0.04) * r.nextDouble()),
                new Law("exponential", Kind.AMOUNT, 1, Random::nextExponential),
                new Law("skewed to the left", Kind.DIFFERENCE, -StrictMath.exp(0.5), r -> -logNormal(r, 1)),
                new Law("Pareto", Kind.AMOUNT, 3, r -> StrictMath.exp(r.nextExponential() / 1.5)),
                new Law("latency", Kind.AMOUNT, latency, r -> logNormal(r, SIGMA)),
                new Law(
                        "Cristian's error",
                        Kind.AMOUNT,
                        latency * Erf.erf(SIGMA / 2),
                        MeanIntervalTest::halfOfAsymmetry));
    }

    private static double halfOfAsymmetry(Random random) {
        double there = logNormal(random, SIGMA);
        double back = logNormal(random, SIGMA);
        return Math.abs(there - back) / 2;
    }

    /** The table in statistics.md must state how many samples get an interval, and how many of these intervals cover the mean. */
    @ParameterizedTest
    @MethodSource("laws")
    @Tag("proof")
    void coversTheMeanAsOftenAsTheManualSays(Law law) throws IOException {
        Random random = new Random(1);
        StringBuilder row = new StringBuilder("| " + law.name() + " |");
        for (int n : new int[] {10, 30, 100, 400}) {
            int given = 0;
            int missed = 0;
            DoubleStream.Builder widths = DoubleStream.builder();
            for (int i = 0; i < SAMPLES; i++) {
                Summary runs = Summary.of(law.sample(random, n));
                Optional<Interval> found = MeanInterval.of(runs, law.kind()).interval();
                if (found.isPresent()) {
                    given++;
                    missed += law.mean() < found.get().low()
                                    || law.mean() > found.get().high()
                            ? 1
                            : 0;
                    widths.add(found.get().halfWidth() / runs.tInterval(0.95).halfWidth());
                }
            }

            assertTrue(n < 400 || given > SAMPLES / 2, "many runs give an interval");
            assertTrue(
                    missed <= SAMPLES * MISSES_OF_HEAVY_TAILS.getOrDefault(law.name(), 0.07), n + " runs: " + missed);
            if (given == 0) {
                row.append(" none |");
            } else {
                double width = Summary.of(
                                widths.build().filter(Double::isFinite).toArray())
                        .median();
                assertTrue(width < 4, n + " runs: " + width);
                row.append(String.format(
                        Locale.ROOT, " %.0f %% of %d, %.1f× |", 100.0 * (given - missed) / given, given, width));
            }
        }
        List<String> documented = Files.readAllLines(Path.of("docs/statistics.md")).stream()
                .filter(line -> line.startsWith("| " + law.name() + " |"))
                .toList();
        assertEquals(documented, List.of(row.toString()));
    }

    @Test
    void givesNoIntervalIfOneRunDecidesTheMeanUnlessATimeoutBoundsIt() {
        Summary runs = Summary.of(1.50, 1.51, 1.52, 1.53, 1.54, 1.55, 1.56, 1.57, 1.58, 4.5);

        assertEquals(Optional.empty(), MeanInterval.of(runs, Kind.AMOUNT).interval());
        assertTrue(
                MeanInterval.of(runs, Kind.AMOUNT, 3).interval().orElseThrow().high() < runs.max());
    }

    /** For exponential values, 2n times the ratio of the sample's mean to the true mean is chi-squared with 2n degrees of freedom. */
    @ParameterizedTest
    @ValueSource(ints = {50, 100, 101, 1000})
    void comesCloseToTheExactBoundOfExponentialValues(int n) {
        double[] quantiles = new double[n];
        Arrays.setAll(quantiles, i -> -Math.log((i + 0.5) / n));
        Summary runs = Summary.of(quantiles);
        double exact = 2 * n * runs.mean() / new ChiSquaredDistribution(2 * n).inverseCumulativeProbability(0.025);

        double high =
                MeanInterval.of(runs, Kind.AMOUNT).interval().orElseThrow().high();

        assertEquals(exact, high, 0.15 * (exact - runs.mean()));
        assertTrue(high > runs.tInterval(0.95).high());
    }

    /** An election takes 10 to 20 ms, and 1.5 s more if a message is lost. */
    @ParameterizedTest
    @ValueSource(doubles = {0.002, 0.02, 0.1, 0.4})
    void coversTimesWithRareTimeouts(double lost) {
        Law law = new Law(
                "timeouts", Kind.AMOUNT, 0.015 + 1.5 * lost, r -> r.nextDouble(0.01, 0.02) + 1.5 * event(r, lost));
        Random random = new Random(1);
        for (int n : new int[] {10, 30, 100}) {
            List<Interval> given = Stream.generate(
                            () -> MeanInterval.of(Summary.of(law.sample(random, n)), law.kind(), 1.5))
                    .limit(500)
                    .map(each -> each.interval().orElseThrow())
                    .toList();

            assertCovers(law, given, n + " runs");
        }
    }

    @Test
    void doesNotTakeACountThatIsMostlyOneForAShare() {
        Summary runs = Summary.of(1, 1, 1, 1, 0, 1, 1, 1, 1, 1);

        assertEquals(Optional.empty(), MeanInterval.of(runs, Kind.AMOUNT).interval());
    }

    @Test
    @Tag("proof")
    void coversTheMeanWhereASweepStops() {
        Random random = new Random(1);
        for (Law law : laws().subList(0, 7)) {
            StopRule rule = new StopRule(law.mean() / 2, false, 600);

            List<Interval> given = Stream.generate(() -> stopped(rule, law.kind(), law.sample(random, rule.runsMax())))
                    .limit(300)
                    .flatMap(Optional::stream)
                    .toList();

            assertCovers(law, given, "stopping");
        }
    }

    private static Optional<Interval> stopped(StopRule rule, Kind kind, double[] values) {
        int n = 2;
        while (!rule.isEnough(Summary.of(Arrays.copyOf(values, n)), kind)) {
            n = Math.min(values.length, n + 1 + n / 5);
        }
        return MeanInterval.of(Summary.of(Arrays.copyOf(values, n)), kind).interval();
    }

    private static void assertCovers(Law law, List<Interval> given, String where) {
        long covering = given.stream()
                .filter(each -> each.low() <= law.mean() && law.mean() <= each.high())
                .count();
        assertFalse(given.isEmpty(), law.name() + ", " + where + ": no interval");
        assertTrue(
                covering >= 0.93 * given.size(), law.name() + ", " + where + ": " + covering + " of " + given.size());
    }

    /** Clopper and Pearson: without a hit in n trials, the upper bound p has (1 - p)^n = 0.025. */
    @Test
    void boundsAShareThatWasAlwaysZero() {
        Interval interval = MeanInterval.of(Summary.of(new double[30]), Kind.SHARE)
                .interval()
                .orElseThrow();

        assertEquals(0, interval.low(), 0);
        assertEquals(1 - Math.pow(0.025, 1.0 / 30), interval.high(), 1e-9);
    }

    @Test
    void claimsNothingForEqualValues() {
        Summary zeros = Summary.of(new double[200]);

        assertEquals(Optional.empty(), MeanInterval.of(zeros, Kind.AMOUNT).interval());
        assertFalse(new StopRule(0.005, false, 1000).isEnough(zeros));
    }

    @Test
    void isStudentsForSymmetricValues() {
        Summary runs = Summary.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);

        assertEquals(
                Optional.of(runs.tInterval(0.95)),
                MeanInterval.of(runs, Kind.AMOUNT).interval());
    }
}
