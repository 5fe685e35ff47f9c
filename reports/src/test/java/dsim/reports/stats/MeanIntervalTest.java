package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.MeanInterval.Kind;
import dsim.testkit.SampleOf;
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

    /// Of a log-normal latency whose 99th percentile is 200 times its median.
    private static final double SIGMA = 2.28;

    private static final int SAMPLES = 1000;

    /// The share of samples whose interval may miss the mean, for the laws with which the manual admits a shortfall.
    private static final Map<String, Double> MISSES_OF_HEAVY_TAILS =
            Map.of("skewed to the left", 0.12, "Pareto", 0.25, "latency", 0.3, "Cristian's error", 0.3);

    /// The figures that the manual summarizes, for 10, 30, 100 and 400 runs. "94 % of 905" means that 905 samples got
    /// an interval, and that 94 % of these intervals contained the mean. "1.3×" is the median width, relative to
    /// Student's t interval.
    private static final String COVERAGE = """
            | normal | 97 % of 989, 1.0× | 94 % of 1000, 1.0× | 94 % of 1000, 1.0× | 95 % of 1000, 1.0× |
            | rare event | 100 % of 191, 1.0× | 100 % of 447, 1.3× | 100 % of 856, 1.3× | 97 % of 1000, 1.4× |
            | very rare event | 100 % of 19, 1.0× | 100 % of 61, 1.3× | 100 % of 178, 1.4× | 100 % of 547, 1.4× |
            | rare count | 99 % of 733, 1.0× | 99 % of 903, 1.2× | 97 % of 999, 1.1× | 95 % of 1000, 1.1× |
            | almost constant | none | 100 % of 18, 2.5× | 99 % of 503, 3.4× | 98 % of 1000, 1.3× |
            | share near 1 | 99 % of 1000, 1.5× | 99 % of 1000, 1.6× | 99 % of 1000, 1.4× | 98 % of 1000, 1.1× |
            | exponential | 94 % of 905, 1.3× | 95 % of 1000, 1.2× | 97 % of 1000, 1.1× | 95 % of 1000, 1.0× |
            | skewed to the left | 89 % of 736, 1.4× | 95 % of 999, 1.3× | 95 % of 1000, 1.2× | 97 % of 1000, 1.1× |
            | Pareto | 66 % of 558, 1.5× | 80 % of 965, 1.6× | 84 % of 999, 1.5× | 83 % of 1000, 1.4× |
            | latency | 34 % of 273, 1.6× | 76 % of 895, 2.2× | 86 % of 999, 2.0× | 88 % of 1000, 2.1× |
            | Cristian's error | 46 % of 332, 1.6× | 78 % of 930, 2.1× | 87 % of 998, 1.8× | 89 % of 1000, 1.8× |
            """;

    /// A distribution with its mean in closed form.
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

    @ParameterizedTest
    @SampleOf(method = @MethodSource("laws"))
    @Tag("proof")
    void coversTheMeanAsOftenAsTheManualSays(Law law) {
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
        List<String> documented = COVERAGE.lines()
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

    /// For exponential values, 2n times the ratio of the sample's mean to the true mean is chi-squared with 2n degrees
    /// of freedom.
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

    /// An election takes 10 to 20 ms, and 1.5 s more if a message is lost.
    @Tag("proof")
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
    @Tag("release")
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
        while (!StopRuleTest.isEnough(rule, Summary.of(Arrays.copyOf(values, n)), kind)) {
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

    /// Clopper and Pearson: without a hit in n trials, the upper bound p has (1 - p)^n = 0.025.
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
        assertFalse(StopRuleTest.isEnough(new StopRule(0.005, false, 1000), zeros, MeanInterval.Kind.AMOUNT));
    }

    @Test
    void isStudentsForSymmetricValues() {
        Summary runs = Summary.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);

        assertEquals(
                Optional.of(runs.tInterval(0.95)),
                MeanInterval.of(runs, Kind.AMOUNT).interval());
    }
}
