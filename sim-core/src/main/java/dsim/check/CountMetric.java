package dsim.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import dsim.trace.TraceEvent;
import java.util.OptionalDouble;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One of the {@link MessageCounts}, readable through the deprecated methods of a metric. */
@SuppressWarnings("deprecation") // implements them
record CountMetric(Supplier<Measurement> state) implements Metric {

    static ImmutableSortedMap<String, Metric> allOf(MessageCounts counts) {
        return ImmutableSortedMap.of(
                "messages.sent", number(counts::sent),
                "messages.delivered", number(counts::delivered),
                "messages.dropped", number(counts::dropped),
                "messages.duplicated", number(counts::duplicated),
                "messages.bytes", number(counts::bytes),
                "timers.fired", number(counts::timersFired),
                "messages.by-type", new CountMetric(counts::sentByType),
                "dropped.by-reason", new CountMetric(counts::droppedByReason));
    }

    private static Metric number(LongSupplier count) {
        return new CountMetric(() -> Measurement.of(1, (double) count.getAsLong()));
    }

    @Override
    public void on(TraceEvent event) {}

    @Override
    public long samples() {
        return state.get().samples();
    }

    @Override
    public OptionalDouble value() {
        return state.get().value();
    }

    @Override
    public boolean isParted() {
        return state.get().isParted();
    }

    @Override
    public ImmutableMap<String, Double> parts() {
        return state.get().parts();
    }
}
