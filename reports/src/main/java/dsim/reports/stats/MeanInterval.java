package dsim.reports.stats;

import dsim.document.Value;
import java.util.Arrays;
import java.util.Optional;

/// A mean with its 95 % interval, by a method that suits the values; or the reason why they give none.
///
/// Student's t fails where the mean depends on large values that a sample rarely contains. `docs/statistics.md`
/// describes the other methods, and the rules that choose one. For values of 0 and 1, Gaffke's bound is exactly the
/// interval of Clopper and Pearson.
public record MeanInterval(double mean, Optional<Interval> interval, Method method) {

    private static final double LEVEL = 0.95;

    /// The values that must differ from the usual one to show how large such exceptions are.
    private static final int EXCEPTIONS_MIN = 5;

    /// With fewer exceptions, they may be far rarer than they seem.
    private static final int EXCEPTIONS_SURE = 10;

    /// The kind of values that a metric can have, which selects the method.
    public enum Kind {
        /// Between 0 and 1.
        SHARE,
        /// Taken not to be negative if no value is.
        AMOUNT,
        /// A quantity that may have either sign.
        DIFFERENCE
    }

    /// How an interval was computed, or why there is none.
    public enum Method {
        STUDENT("Student's t"),
        BOUNDED("bounds of a share or a frequency (Clopper–Pearson, Gaffke)"),
        SKEWED("Student's t, widened for skewed or mostly equal values (bootstrap-t; above 100 runs, Willink)"),
        TIMEOUT("widened for a run in which a lost message costs one more timeout"),
        FEW_RUNS("too few seeds for an interval, which needs at least " + StopRule.RUNS_MIN + " runs"),
        CONSTANT("no interval where all runs have the same value, since rare ones may differ"),
        FEW_EXCEPTIONS("too few seeds for an interval, since a few unusual runs decide the mean");

        private final String description;

        Method(String description) {
            this.description = description;
        }

        public String description() {
            return description;
        }
    }

    /// The interval for the values of independent runs.
    public static MeanInterval of(Summary runs, Kind kind) {
        return of(runs, kind, 0);
    }

    /// The interval that the values alone suggest, however wide it is.
    private static MeanInterval ofValues(Summary runs, Kind kind) {
        double usual = runs.median();
        long exceptions = runs.values().filter(value -> value != usual).count();
        if (runs.n() < StopRule.RUNS_MIN) {
            return none(runs, Method.FEW_RUNS);
        } else if (kind == Kind.SHARE && runs.min() >= 0 && runs.max() <= 1) {
            return new MeanInterval(runs.mean(), Optional.of(within(runs, 0, 1)), Method.BOUNDED);
        } else if (exceptions == 0) {
            return none(runs, Method.CONSTANT);
        }
        boolean isFrequency = kind != Kind.DIFFERENCE && runs.values().allMatch(value -> value == 0 || value == 1);
        if (!(isFrequency && usual == 0) && exceptions < EXCEPTIONS_MIN) { // a count that is mostly 1 may also be 2
            return none(runs, Method.FEW_EXCEPTIONS);
        }
        Interval student = runs.tInterval(LEVEL);
        Interval interval = isFrequency ? within(runs, 0, 1) : SkewedMean.interval(runs, LEVEL);
        if (exceptions < EXCEPTIONS_SURE && 2 * exceptions < runs.n()) {
            interval = interval.including(usual);
        }
        Method method = Method.SKEWED;
        if (isFrequency) {
            method = Method.BOUNDED;
        } else if (interval.equals(student)) {
            method = Method.STUDENT;
        }
        double low = kind != Kind.DIFFERENCE && runs.min() >= 0 ? StrictMath.max(0, interval.low()) : interval.low();
        return new MeanInterval(runs.mean(), Optional.of(new Interval(low, interval.high())), method);
    }

    /// The interval for times that a rare run may exceed by far, although the others are close together.
    ///
    /// @param timeout by how much such a run may exceed all others; 0 if there is none
    public static MeanInterval of(Summary runs, Kind kind, double timeout) {
        MeanInterval seen = ofValues(runs, kind);
        if (seen.interval.isEmpty()) {
            return seen;
        }
        Interval ends = seen.interval.get();
        Interval student = runs.tInterval(LEVEL);
        // The bootstrap knows only the observed values. It leaves their range if many resamples miss a few outliers.
        Interval supported = student.including(runs.min()).including(runs.max());
        if (timeout == 0) {
            boolean isBeyond = ends.low() < supported.low() || ends.high() > supported.high();
            return seen.method == Method.SKEWED && isBeyond ? none(runs, Method.FEW_EXCEPTIONS) : seen;
        }
        double low = kind == Kind.DIFFERENCE
                ? -upperBound(negated(runs), timeout - runs.min())
                : StrictMath.max(ends.low(), supported.low());
        Interval bounded = new Interval(low, upperBound(runs, runs.max() + timeout)).including(student.high());
        return new MeanInterval(
                seen.mean,
                Optional.of(kind == Kind.DIFFERENCE ? bounded.including(student.low()) : bounded),
                Method.TIMEOUT);
    }

    /// The form for reports.
    public Value.Estimate estimate() {
        return new Value.Estimate(
                mean,
                interval.map(Interval::low).orElse(Double.NaN),
                interval.map(Interval::high).orElse(Double.NaN));
    }

    private static MeanInterval none(Summary runs, Method reason) {
        return new MeanInterval(runs.mean(), Optional.empty(), reason);
    }

    private static Interval within(Summary runs, double least, double most) {
        return new Interval(-upperBound(negated(runs), -least), upperBound(runs, most));
    }

    /// The upper bound of the mean of values that never exceed `most`.
    private static double upperBound(Summary runs, double most) {
        double range = most - runs.min();
        if (range == 0) {
            return most;
        }
        double[] scaled = Arrays.copyOf(
                runs.values().map(value -> (value - runs.min()) / range).toArray(), runs.n() + 1);
        scaled[runs.n()] = 1;
        Summary all = Summary.of(scaled);
        double variance = all.standardDeviation() * all.standardDeviation() * runs.n() / all.n() / (all.n() + 1);
        double weight = all.mean() * (1 - all.mean()) / variance - 1;
        return runs.min()
                + range * Proportion.quantile(all.mean() * weight, (1 - all.mean()) * weight, (1 + LEVEL) / 2);
    }

    private static Summary negated(Summary runs) {
        return Summary.of(runs.values().map(value -> -value).toArray());
    }
}
