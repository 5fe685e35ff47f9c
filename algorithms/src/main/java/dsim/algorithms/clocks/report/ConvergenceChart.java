package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.clocks.history.ClockHistory;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.algorithms.clocks.history.TrueClocks.Reading;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.check.ReportObserver;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A chart of how the clocks come together. It ends soon afterwards, because the remaining errors would be invisible at
 * its scale.
 */
public final class ConvergenceChart implements ReportObserver {

    /** The clocks are together once their spread has fallen to this share of the largest spread. */
    private static final double TOGETHER = 0.05;

    private final Map<Address, List<Reading>> clocks = new TreeMap<>(TrueClocks.SCENARIO_ORDER);
    private final TrueClocks history;
    private boolean hasMoreClocks;
    private double largestSpread;
    private long endNanos = Long.MAX_VALUE;
    private long nowNanos;

    public ConvergenceChart(SharedAggregates run) {
        this.history = run.of(ClockHistory.SHARED).clocks();
    }

    @Override
    public void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        if (history.isFirstCorrection(event) && clocks.containsKey(event.node())) {
            endNanos = Long.MAX_VALUE; // the chart shows the first correction of each clock, however late it comes
        } else if (event.subject() instanceof ClockRead read) {
            Reading reading = TrueClocks.reading(event, read);
            if (reading.isTrueTimeKnown()) {
                add(event.node(), reading);
            }
        }
    }

    private void add(Address node, Reading reading) {
        if (!clocks.containsKey(node)) {
            if (clocks.size() == ClockChart.CLOCKS_MAX) {
                hasMoreClocks = true;
                return;
            }
            endNanos = Long.MAX_VALUE; // this clock may start after the others have come together
        }
        if (nowNanos <= endNanos) {
            ClockChart.add(reading, clocks.computeIfAbsent(node, first -> new ArrayList<>()));
            noticeConvergence();
        }
    }

    private void noticeConvergence() {
        List<Long> offsets = clocks.values().stream()
                .map(readings -> readings.get(readings.size() - 1).offsetNanos())
                .sorted()
                .toList();
        double spread = (double) offsets.get(offsets.size() - 1) - offsets.get(0);
        largestSpread = Math.max(largestSpread, spread);
        if (!history.firstCorrections().isEmpty() && spread < TOGETHER * largestSpread) {
            endNanos = Math.min(endNanos, 2 * nowNanos);
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        if (history.firstCorrections().isEmpty() || clocks.isEmpty()) {
            return ImmutableList.of();
        }
        Chart.Builder chart = Chart.titled(
                        "convergence",
                        "The clocks before and after their correction",
                        Axis.linear("time [s]"),
                        Axis.linear("ahead of the correct time [s]"))
                .caption(hasMoreClocks ? "The chart shows the first " + clocks.size() + " clocks." : "");
        clocks.forEach((node, readings) -> {
            List<Reading> toEnd = new ArrayList<>(readings);
            Reading last = readings.get(readings.size() - 1);
            toEnd.add(new Reading(Math.min(endNanos, nowNanos), last.offsetNanos(), last.boundNanos()));
            chart.with(Series.steps(
                    node.host(),
                    ClockChart.values(toEnd, each -> Numbers.inSeconds(each.timeNanos())),
                    ClockChart.values(toEnd, each -> Numbers.inSeconds(each.offsetNanos()))));
        });
        return ImmutableList.of(chart.build());
    }
}
