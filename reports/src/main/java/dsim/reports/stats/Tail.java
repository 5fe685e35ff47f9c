package dsim.reports.stats;

import java.util.function.DoubleUnaryOperator;

/// The values of a tally from x<sub>min</sub> up.
///
/// @param tally the tally
/// @param from the index of the smallest value in the tail
record Tail(Tally tally, int from) {

    /// The values of a tally from xMin up.
    static Tail of(Tally tally, double xMin) {
        return new Tail(tally, tally.indexOf(xMin));
    }

    /// The number of values.
    long n() {
        return tally.reaching(from);
    }

    /// The number of distinct values.
    int distinct() {
        return tally.distinct() - from;
    }

    double mean(DoubleUnaryOperator function) {
        return sum(function) / n();
    }

    /// The sum of a function over the values.
    double sum(DoubleUnaryOperator function) {
        double sum = 0;
        for (int i = tally.distinct() - 1; i >= from; i--) {
            sum += tally.count(i) * function.applyAsDouble(tally.value(i));
        }
        return sum;
    }
}
