package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.algorithms.clocks.history.TrueClocks.Reading;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Series;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A chart of how the clocks come together. It ends soon afterwards, because the remaining errors would be invisible at
/// its scale.
final class ConvergenceChart {

    /// The clocks are together once their spread has fallen to this share of the largest spread.
    private static final double TOGETHER = 0.05;

    /// Both axes are at least this long, so that they do not magnify rounding errors.
    private static final long NANOS_SHOWN_MIN = 1_000_000;

    private final NavigableMap<Address, List<Reading>> clocks;
    private final Comparator<Address> order;
    private final TrueClocks history;
    private double largestSpread;
    private long endNanos = Long.MAX_VALUE;
    private long nowNanos;

    /// The addresses of a live run have no index, so its master or server comes before the followers.
    ConvergenceChart(TrueClocks history, Set<Address> followers) {
        this.order = Comparator.comparingInt(Address::index)
                .thenComparing(followers::contains)
                .thenComparing(TrueClocks.SCENARIO_ORDER);
        this.clocks = new TreeMap<>(order);
        this.history = history;
    }

    void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        if (history.isFirstCorrection(event) && clocks.containsKey(event.node())) {
            endNanos = Long.MAX_VALUE; // the chart shows the first correction of each clock, however late it comes
        } else if (event.subject() instanceof ClockRead read) {
            add(event.node(), TrueClocks.reading(event, read));
        }
    }

    private void add(Address node, Reading reading) {
        if (!clocks.containsKey(node)) {
            if (clocks.size() == ClockChart.CLOCKS_MAX) {
                if (order.compare(node, clocks.lastKey()) > 0) {
                    return;
                }
                clocks.pollLastEntry();
                largestSpread = 0;
            }
            endNanos = Long.MAX_VALUE; // this clock may start after the others have come together
        }
        if (nowNanos <= endNanos) {
            ClockChart.add(reading, clocks.computeIfAbsent(node, _ -> new ArrayList<>()));
            noticeConvergence();
        }
    }

    private void noticeConvergence() {
        List<Long> offsets = clocks.values().stream()
                .map(readings -> readings.getLast().offsetNanos())
                .sorted()
                .toList();
        double spread = (double) offsets.getLast() - offsets.getFirst();
        largestSpread = Math.max(largestSpread, spread);
        if (!history.firstCorrections().isEmpty() && spread < TOGETHER * largestSpread) {
            endNanos = Math.min(endNanos, 2 * nowNanos);
        }
    }

    /// Draws the clocks; empty if none was corrected. Without a correct time, the chart measures from the first clock.
    ///
    /// @param result the sentences of an exercise's answer that name the resulting time
    Optional<Chart> chart(List<String> result, long endOfRunNanos) {
        if (history.firstCorrections().isEmpty() || clocks.isEmpty()) {
            return Optional.empty();
        }
        Reading first = clocks.firstEntry().getValue().getFirst();
        boolean hasCorrectTime = first.isTrueTimeKnown() && !history.showTimesOfDay();
        long zeroNanos = hasCorrectTime ? 0 : first.offsetNanos();
        String zero = hasCorrectTime ? "the correct time" : clocks.firstKey().host() + "'s uncorrected clock";
        List<String> caption = new ArrayList<>(result);
        if (history.first().size() > clocks.size()) {
            caption.add("The chart shows the first " + clocks.size() + " of "
                    + history.first().size() + " clocks.");
        }
        Chart.Builder chart = Chart.titled(
                        "convergence",
                        "The clocks before and after their correction",
                        Axis.time(),
                        Axis.linear("ahead of " + zero + " [s]").holding(0, Numbers.inSeconds(NANOS_SHOWN_MIN)))
                .caption(String.join(" ", caption).strip());
        long end = Math.min(endNanos, endOfRunNanos);
        clocks.forEach((node, readings) -> {
            List<Reading> toEnd = new ArrayList<>(readings);
            Reading last = readings.getLast();
            if (end < NANOS_SHOWN_MIN) { // without latency, the correction comes at once, and nothing would precede it
                toEnd.addFirst(new Reading(-NANOS_SHOWN_MIN, readings.getFirst().offsetNanos(), Double.NaN));
            }
            if (history.running().containsKey(node)) {
                toEnd.add(new Reading(Math.max(end, NANOS_SHOWN_MIN), last.offsetNanos(), Double.NaN));
            }
            chart.with(Series.steps(
                    node.host(),
                    ClockChart.values(toEnd, each -> Numbers.inSeconds(each.timeNanos())),
                    ClockChart.values(toEnd, each -> Numbers.inSeconds(each.offsetNanos() - zeroNanos))));
        });
        return Optional.of(chart.build());
    }
}
