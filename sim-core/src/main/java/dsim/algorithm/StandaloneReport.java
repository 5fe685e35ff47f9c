package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.ReportObserver;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.function.Function;

/** A report with aggregates of its own, to which it passes the events. */
record StandaloneReport(ReportObserver report, ImmutableList<TraceSink> sinks) implements ReportObserver {

    static ReportObserver of(Function<SharedAggregates, ReportObserver> factory) {
        SharedAggregates own = new SharedAggregates();
        ReportObserver report = factory.apply(own);
        ImmutableList<TraceSink> sinks =
                ImmutableList.<TraceSink>builder().addAll(own.all()).add(report).build();
        return own.all().isEmpty() ? report : new StandaloneReport(report, sinks);
    }

    @Override
    public void on(TraceEvent event) {
        for (TraceSink sink : sinks) {
            if (sink.kinds().contains(event.kind())) {
                sink.on(event);
            }
        }
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        sinks.forEach(sink -> sink.onLostWithConnection(drop));
    }

    @Override
    public void onRetransmission() {
        sinks.forEach(TraceSink::onRetransmission);
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        sinks.forEach(sink -> sink.onPartsOfFault(parts));
    }

    @Override
    public void onEndOfRun(long endNanos) {
        sinks.forEach(sink -> sink.onEndOfRun(endNanos));
    }

    @Override
    public ImmutableList<Section> sections() {
        return report.sections();
    }
}
