package dsim.algorithm.advice;

import com.google.common.collect.ImmutableSet;
import dsim.check.ReportObserver;
import dsim.trace.TraceEvent;

/// An observer that reads no events. Its sections come from shared aggregates, which receive the events themselves, or
/// from the configuration.
public interface PassiveObserver extends ReportObserver {

    @Override
    default void on(TraceEvent event) {}

    @Override
    default ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of();
    }
}
