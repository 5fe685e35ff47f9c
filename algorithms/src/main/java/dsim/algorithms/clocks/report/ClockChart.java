package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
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
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// A chart of how far each clock truly is from the correct time, and how far off its node claims to be at most.
public final class ClockChart implements ReportObserver, MessageSink {

    /// The maximum number of lines that remain distinguishable.
    static final int CLOCKS_MAX = 5;

    /// More readings of a clock than these are closer than a pixel.
    private static final int READINGS_MAX = 1500;

    private static final double MILLIS = 1e6;

    private final Map<Address, List<Reading>> clocks = new TreeMap<>(TrueClocks.SCENARIO_ORDER);
    private final TrueClocks history;

    public ClockChart(SharedAggregates run) {
        this.history = run.of(ClockHistory.SHARED).clocks();
    }

    @Override
    public void on(TraceEvent event) {
        if (history.isFirstCorrection(event)) {
            restart(event);
        } else if (event.subject() instanceof ClockRead read) {
            Reading reading = TrueClocks.reading(event, read);
            if (reading.isTrueTimeKnown()) {
                add(reading, clocks.computeIfAbsent(event.node(), _ -> new ArrayList<>()));
            }
        }
    }

    /// Errors before the first correction of a clock are too large for one picture with the bounds, so the chart begins
    /// there.
    private void restart(TraceEvent event) {
        clocks.remove(event.node());
        for (List<Reading> readings : Iterables.limit(clocks.values(), CLOCKS_MAX)) {
            Reading last = readings.getLast();
            readings.clear();
            readings.add(new Reading(event.timeNanos(), last.offsetNanos(), last.boundNanos()));
        }
    }

    /// Adds a reading, and removes every second reading if there are too many.
    static void add(Reading reading, List<Reading> readings) {
        readings.add(reading);
        if (readings.size() <= READINGS_MAX) {
            return;
        }
        List<Reading> kept = new ArrayList<>();
        for (int i = 0; i < readings.size(); i += 2) {
            kept.add(readings.get(i));
        }
        readings.clear();
        readings.addAll(kept);
    }

    @Override
    public ImmutableList<Section> sections() {
        if (clocks.isEmpty() || history.showTimesOfDay()) {
            return ImmutableList.of();
        }
        long withBounds = clocks.values().stream()
                .filter(readings -> readings.stream().anyMatch(Reading::hasBound))
                .count();
        // The areas of several clocks would cover each other, so only JSON always contains the bounds.
        return ImmutableList.of(
                chart("clocks", "", true),
                chart(
                        "",
                        history.firstCorrections().isEmpty() ? "Clocks" : "The remaining error of the clocks",
                        withBounds == 1));
    }

    private Chart chart(String key, String title, boolean hasAreas) {
        Chart.Builder chart = Chart.titled(key, title, Axis.time(), Axis.linear("ahead of the correct time [ms]"))
                .describedAs("How far each clock is ahead of the correct time")
                .caption(caption(hasAreas));
        clocks.entrySet().stream()
                .limit(CLOCKS_MAX)
                .forEach(clock -> chart.with(line(clock.getKey().host(), clock.getValue(), hasAreas)));
        return chart.build();
    }

    private String caption(boolean hasAreas) {
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        if (hasAreas) {
            sentences.add("The area around a line is the node's own claim: the clock that it follows is in there.");
        }
        if (!history.firstCorrections().isEmpty()) {
            sentences.add("The chart begins when each clock has been corrected once.");
        }
        if (clocks.size() > CLOCKS_MAX) {
            sentences.add("The chart shows the first " + CLOCKS_MAX + " of " + clocks.size() + " clocks.");
        }
        return String.join(" ", sentences.build());
    }

    private static Series line(String name, List<Reading> readings, boolean hasArea) {
        double[] at = values(readings, reading -> Numbers.inSeconds(reading.timeNanos()));
        double[] offsets = values(readings, reading -> reading.offsetNanos() / MILLIS);
        return !hasArea || readings.stream().noneMatch(Reading::hasBound)
                ? Series.line(name, at, offsets)
                : Series.banded(
                        name,
                        at,
                        offsets,
                        values(readings, reading -> (reading.offsetNanos() - reading.boundNanos()) / MILLIS),
                        values(readings, reading -> (reading.offsetNanos() + reading.boundNanos()) / MILLIS));
    }

    static double[] values(List<Reading> readings, ToDoubleFunction<Reading> value) {
        return readings.stream().mapToDouble(value).toArray();
    }
}
