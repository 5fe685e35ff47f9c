package dsim.scenarios.replay;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.scenarios.run.RunStoppedException;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.function.LongSupplier;

/// Ends a simulated run at the first possible event after a number of events.
public record StopAfter(LongSupplier events) implements TraceSink {

    /// The events that no actor causes. See [RunStoppedException].
    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(TraceEvent.Kind.START, TraceEvent.Kind.DELIVER, TraceEvent.Kind.TIMER);

    @Override
    public void on(TraceEvent event) {
        if (event.index() > events.getAsLong() && KINDS.contains(event.kind())) {
            throw new RunStoppedException("the rest of the run is not needed");
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public boolean readsSizes() {
        return false;
    }
}
