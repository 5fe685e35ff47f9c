package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.document.ArrowDiagram.Arrow;
import dsim.scenarios.run.NodeSpan;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Collects the data of a run's charts: downtimes of nodes, message counts by type over time, and delays. Memory is
/// bounded, independent of the length of the run.
public final class RunTimeline implements TraceSink {

    private static final int BINS = 256;
    private static final long FIRST_BIN_NANOS = 1_000_000_000 / 512; // doubling leads to whole seconds
    private static final int SPANS_MAX = 2000;

    /// The number of histogram buckets per factor of two in delay.
    private static final int STEPS_PER_OCTAVE = 16;

    private static final double LN_2 = StrictMath.log(2);

    private final List<NodeSpan> spans = new ArrayList<>();
    private final Map<Address, NodeSpan> open = new LinkedHashMap<>();
    private final Map<String, long[]> sent = new HashMap<>();
    private long binNanos = FIRST_BIN_NANOS;
    private final Map<Long, Long> inFlight = new HashMap<>();

    /// The number of delays in each bucket. The first bucket is for no delay at all.
    private final long[] delays = new long[1 + Long.SIZE * STEPS_PER_OCTAVE];

    private long delivered;
    private final MessageArrows arrows = new MessageArrows();

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        on(drop);
    }

    @Override
    public void on(TraceEvent event) {
        arrows.on(event);
        switch (event.kind()) {
            case CRASH -> begin(event, "down");
            case PAUSE -> begin(event, "paused");
            case START, RESUME -> end(event.node(), event.timeNanos());
            case SEND -> send(event);
            case DELIVER -> deliver(event);
            case DROP -> inFlight.remove(event.message());
            default -> {}
        }
    }

    private void begin(TraceEvent event, String state) {
        end(event.node(), event.timeNanos());
        if (open.size() + spans.size() < SPANS_MAX) {
            open.put(event.node(), new NodeSpan(event.node(), event.timeNanos(), Long.MAX_VALUE, state));
        }
    }

    private void end(Address node, long nowNanos) {
        NodeSpan begun = open.remove(node);
        if (begun != null) {
            spans.add(new NodeSpan(node, begun.fromNanos(), nowNanos, begun.state()));
        }
    }

    private void send(TraceEvent event) {
        while (event.timeNanos() / binNanos >= BINS) {
            sent.values().forEach(RunTimeline::halve);
            binNanos *= 2;
        }
        sent.computeIfAbsent(MessageTypes.nameOf(event.subject()), _ -> new long[BINS])[
                (int) (event.timeNanos() / binNanos)]++;
        inFlight.put(event.message(), event.timeNanos());
    }

    private static void halve(long[] counts) {
        for (int i = 0; i < BINS; i++) {
            counts[i] = i < BINS / 2 ? counts[2 * i] + counts[2 * i + 1] : 0;
        }
    }

    /// Counts the first copy.
    private void deliver(TraceEvent event) {
        Long since = inFlight.remove(event.message());
        if (since != null) {
            delivered++;
            delays[bucket(event.timeNanos() - since)]++;
        }
    }

    private static int bucket(long nanos) {
        return nanos <= 0 ? 0 : 1 + (int) StrictMath.rint(StrictMath.log((double) nanos) / LN_2 * STEPS_PER_OCTAVE);
    }

    /// The periods in which nodes were down or paused, sorted by end; open periods are last.
    ImmutableList<NodeSpan> spans() {
        return ImmutableList.copyOf(Iterables.concat(spans, open.values()));
    }

    /// The messages in the order of sending; none if they are too many for a figure.
    ImmutableList<Arrow> arrows() {
        return arrows.ifLegible();
    }

    /// The number of messages sent in each time bin, by type.
    ImmutableMap<String, long[]> sent() {
        return ImmutableSortedMap.copyOf(Maps.transformValues(sent, long[]::clone));
    }

    /// The length of a time bin.
    long binNanos() {
        return binNanos;
    }

    /// Delays in nanoseconds, ascending.
    double[] delays() {
        return usedBuckets()
                .mapToDouble(
                        bucket -> bucket == 0 ? 0 : StrictMath.exp((double) (bucket - 1) / STEPS_PER_OCTAVE * LN_2))
                .toArray();
    }

    /// The cumulative distribution at each of the [#delays].
    double[] shares() {
        return usedBuckets()
                .mapToDouble(
                        bucket -> (double) Arrays.stream(delays, 0, bucket + 1).sum() / delivered)
                .toArray();
    }

    private IntStream usedBuckets() {
        return IntStream.range(0, delays.length).filter(bucket -> delays[bucket] > 0);
    }
}
