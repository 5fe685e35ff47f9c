package dsim.reports.stats;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.util.concurrent.Futures;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.reports.wording.PValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// A parametric bootstrap of a fitted power law: the goodness of fit, and the confidence interval of the exponent.
///
/// Source: Clauset, Shalizi, Newman (2009), section 4.1, the semi-parametric procedure: a sample has as many values as
/// the data. With probability tail/n, a value is a random number of the fitted power law, otherwise a random observed
/// value below x<sub>min</sub>. Each sample is fitted like the data, including x<sub>min</sub> unless it was given.
///
/// @param p the p-value: the share of samples whose distance to their own fit is at least the distance of the data to
///     its fit. Below 0.1 the fit is rejected. The standard error is at most 1/(2√samples)
/// @param samples the number of samples
/// @param alpha the 95 % interval of the exponent: percentiles of the exponents of the samples; empty with fewer than
///     {@value #INTERVAL_MIN} samples
public record Bootstrap(double p, int samples, Optional<Interval> alpha) {

    private static final String STREAM = "power-law-bootstrap";
    private static final double LEVEL = 0.95;

    /// The minimum number of samples for the percentiles of the 95 % interval.
    private static final int INTERVAL_MIN = 40;

    /// The p-value below which a fit is rejected (section 4.1).
    public static final double REJECTED_BELOW = PValue.LIMIT;

    /// The fewest samples that decide a test. With fewer, p moves in steps larger than [#REJECTED_BELOW].
    public static final int SAMPLES_MIN = 10;

    /// Tests a fit.
    ///
    /// @param fit a fit to the tally
    /// @param fittedXMin whether x<sub>min</sub> was fitted; if so, it is also fitted in each sample
    /// @param samples the number of samples, 1 or more
    /// @param seed the random seed; the stream is `power-law-bootstrap`
    /// @param threads the number of threads, 1 or more; it does not affect the result
    /// @param afterEach called after each sample, on the thread that computed it; an exception ends the test as the
    ///     cause of an [com.google.common.util.concurrent.UncheckedExecutionException]
    static Bootstrap of(
            Tally tally, PowerLawFit fit, boolean fittedXMin, int samples, Seed seed, int threads, Runnable afterEach) {
        StreamKey key = StreamKey.of(seed, STREAM);
        Source source = Source.of(tally, fit);
        List<Future<Optional<PowerLawFit>>> refits = new ArrayList<>();
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            for (int i = 0; i < samples; i++) {
                StreamKey own = key.with(i);
                refits.add(executor.submit(() -> {
                    Optional<PowerLawFit> refit = refit(fit, fittedXMin, source.sample(new Rng(own)));
                    afterEach.run();
                    return refit;
                }));
            }
            ImmutableList<PowerLawFit> fits = refits.stream()
                    .flatMap(refit -> Objects.requireNonNull(Futures.getUnchecked(refit)).stream())
                    .collect(toImmutableList());
            return of(fit, samples, fits);
        } finally {
            executor.shutdownNow();
        }
    }

    /// Tests the result of [PowerLawFit#of] on the calling thread. The result is the same as in a [PowerLawStudy].
    public static Bootstrap of(Tally tally, PowerLawFit fit, int samples, Seed seed) {
        StreamKey key = StreamKey.of(seed, STREAM);
        Source source = Source.of(tally, fit);
        List<PowerLawFit> refits = new ArrayList<>();
        for (int i = 0; i < samples; i++) {
            refit(fit, true, source.sample(new Rng(key.with(i)))).ifPresent(refits::add);
        }
        return of(fit, samples, refits);
    }

    private static Bootstrap of(PowerLawFit fit, int samples, List<PowerLawFit> refits) {
        long asFar = refits.stream()
                .filter(refit -> refit.distance() >= fit.distance())
                .count();
        return new Bootstrap(
                (double) asFar / samples,
                samples,
                interval(refits.stream().mapToDouble(PowerLawFit::alpha).toArray()));
    }

    private static Optional<Interval> interval(double[] exponents) {
        if (exponents.length < INTERVAL_MIN) {
            return Optional.empty();
        }
        Summary summary = Summary.of(exponents);
        return Optional.of(new Interval(summary.quantile((1 - LEVEL) / 2), summary.quantile((1 + LEVEL) / 2)));
    }

    /// The fit of a sample; empty if it has too few distinct values.
    private static Optional<PowerLawFit> refit(PowerLawFit fit, boolean fittedXMin, Tally sample) {
        Scale scale = fit.law().scale();
        double from = fittedXMin ? Double.MIN_VALUE : fit.xMin();
        if (sample.distinct() - sample.indexOf(from) < 2) {
            return Optional.empty();
        }
        return Optional.of(fittedXMin ? PowerLawFit.of(scale, sample) : PowerLawFit.from(scale, sample, fit.xMin()));
    }

    /// Generates samples.
    ///
    /// @param tally the observed values
    /// @param fit the power law fitted to the values from x<sub>min</sub> up
    /// @param below the number of distinct values below x<sub>min</sub>
    /// @param survival the CCDF at x<sub>min</sub> and the following integers, as long as it is not small; discrete
    ///     only
    private record Source(Tally tally, PowerLawFit fit, int below, ImmutableDoubleArray survival) {

        private static final int TABLE_MAX = 1 << 16;
        private static final double SMALL = 1e-3;

        static Source of(Tally tally, PowerLawFit fit) {
            double[] survival = new double[fit.law().scale() == Scale.DISCRETE ? TABLE_MAX : 1];
            survival[0] = 1;
            int size = 1;
            while (size < survival.length && survival[size - 1] > SMALL) {
                survival[size] = fit.law().survival(fit.xMin() + size);
                size++;
            }
            return new Source(
                    tally, fit, tally.indexOf(fit.xMin()), ImmutableDoubleArray.copyOf(Arrays.copyOf(survival, size)));
        }

        /// Draws a sample of the size of the data. The counts of frequent values are drawn from binomial distributions,
        /// rare values individually.
        Tally sample(Rng rng) {
            int frequent = survival.length() - 1;
            double[] values = new double[below + frequent];
            long[] counts = new long[below + frequent];
            long inTail = Binomial.draw(rng, fit.n(), (double) fit.tail() / fit.n());
            long left = fit.n() - inTail;
            long observedLeft = fit.n() - fit.tail();
            for (int i = 0; i < below; i++) {
                values[i] = tally.value(i);
                counts[i] = Binomial.draw(rng, left, (double) tally.count(i) / observedLeft);
                left -= counts[i];
                observedLeft -= tally.count(i);
            }
            left = inTail;
            for (int i = 0; i < frequent; i++) {
                values[below + i] = fit.xMin() + i;
                counts[below + i] = Binomial.draw(rng, left, 1 - survival.get(i + 1) / survival.get(i));
                left -= counts[below + i];
            }
            double[] rare = new double[Math.toIntExact(left)];
            for (int i = 0; i < rare.length; i++) {
                rare[i] = fit.law().reachedBy(survival.get(frequent) * (1 - rng.nextDouble()));
            }
            return seen(values, counts, Tally.of(rare));
        }

        /// The tally of the frequent values with positive counts, followed by the rare values.
        private static Tally seen(double[] values, long[] counts, Tally rare) {
            double[] seenValues = Arrays.copyOf(values, values.length + rare.distinct());
            long[] seenCounts = new long[seenValues.length];
            int size = 0;
            for (int i = 0; i < values.length; i++) {
                if (counts[i] > 0) {
                    seenValues[size] = values[i];
                    seenCounts[size] = counts[i];
                    size++;
                }
            }
            for (int i = 0; i < rare.distinct(); i++) {
                seenValues[size] = rare.value(i);
                seenCounts[size] = rare.count(i);
                size++;
            }
            return Tally.ofCounts(Arrays.copyOf(seenValues, size), Arrays.copyOf(seenCounts, size));
        }
    }
}
