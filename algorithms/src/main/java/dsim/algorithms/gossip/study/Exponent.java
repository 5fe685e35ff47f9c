package dsim.algorithms.gossip.study;

import dsim.document.Numbers;
import dsim.reports.stats.Interval;
import java.util.Optional;

/**
 * An estimate of α from some overlays.
 *
 * @param interval the 95 % interval; empty if there are too few overlays
 */
record Exponent(double value, Optional<Interval> interval) {

    /** With fewer overlays, even the whole range of their fits contains the true median too seldom. */
    static final int OVERLAYS_MIN = 5;

    /** No estimate is exact, so none is printed with ± 0.00. */
    private static final double MARGIN_MIN = 0.01;

    double low() {
        return interval.map(Interval::low).orElse(value);
    }

    double high() {
        return interval.map(Interval::high).orElse(value);
    }

    /** The number after ±: the distance to the farther end of the interval. */
    Optional<String> margin() {
        double distance = Math.max(value - low(), high() - value);
        return interval.map(any -> Numbers.fixed(Math.max(distance, MARGIN_MIN), 2));
    }

    /** Such as {@code 2.52 ± 0.31}. */
    String text() {
        return Numbers.fixed(value, 2) + margin().map(margin -> " ± " + margin).orElse("");
    }
}
