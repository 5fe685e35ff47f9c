package dsim.algorithms.clocks.live;

import com.google.common.primitives.Doubles;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The chart of a live command: how its corrections would move the clock.
final class CorrectionChart {

    /// A command may run for weeks. Beyond this many corrections, each one replaces the one before it.
    private static final int CORRECTIONS_MAX = 10_000;

    private final List<Double> seconds = new ArrayList<>(List.of(0.0));
    private final List<Duration> totals = new ArrayList<>(List.of(Duration.ZERO));

    /// Adds a correction, as the sum of all corrections so far.
    void add(long atNanos, Duration total) {
        if (seconds.size() > CORRECTIONS_MAX) {
            seconds.remove(CORRECTIONS_MAX);
            totals.remove(CORRECTIONS_MAX);
        }
        seconds.add(Numbers.inSeconds(atNanos));
        totals.add(total);
    }

    Chart chart(String caption) {
        boolean isLarge = totals.stream().anyMatch(total -> total.abs().toSeconds() > 0);
        double[] x = Doubles.toArray(seconds);
        double[] y = totals.stream()
                .mapToDouble(total -> (total.getSeconds() + total.getNano() / 1e9) * (isLarge ? 1 : 1000))
                .toArray();
        return Chart.titled(
                        "",
                        "The clock before and after its correction",
                        Axis.time(),
                        Axis.linear("ahead of the uncorrected clock " + (isLarge ? "[s]" : "[ms]")))
                .caption(caption)
                .with(Series.steps("this clock", x, y))
                .with(Series.points(
                        "correction", Arrays.copyOfRange(x, 1, x.length), Arrays.copyOfRange(y, 1, y.length)))
                .build();
    }
}
