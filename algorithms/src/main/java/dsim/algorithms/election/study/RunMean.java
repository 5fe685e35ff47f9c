package dsim.algorithms.election.study;

import dsim.document.Value.Estimate;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Summary;

/// The mean of a value over some runs. All its numbers are NaN if there are no runs.
///
/// @param least the lower end of the 95 % interval, or the smallest value if the runs give no interval
/// @param most the upper end of the interval, or else the largest value
record RunMean(Estimate estimate, double least, double most) {

    static RunMean of(double[] values) {
        return of(values, MeanInterval.Kind.AMOUNT);
    }

    static RunMean of(double[] values, MeanInterval.Kind kind) {
        if (values.length == 0) {
            return new RunMean(new Estimate(Double.NaN, Double.NaN, Double.NaN), Double.NaN, Double.NaN);
        }
        Summary runs = Summary.of(values);
        Estimate estimate = MeanInterval.of(runs, kind).estimate();
        return Double.isNaN(estimate.low())
                ? new RunMean(estimate, runs.min(), runs.max())
                : new RunMean(estimate, estimate.low(), estimate.high());
    }

    /// Whether the runs differ, but are too few for an interval.
    boolean needsMoreSeeds() {
        return Double.isNaN(estimate.low()) && least < most;
    }

    /// Whether the whole interval lies below the interval of another mean.
    boolean isClearlyBelow(RunMean other) {
        return most < other.least;
    }
}
