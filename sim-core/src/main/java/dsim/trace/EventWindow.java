package dsim.trace;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;

/// Stores the events of a part of a run.
public final class EventWindow implements TraceSink {

    private final long after;
    private final long upTo;
    private final List<TraceEvent> events = new ArrayList<>();

    /// A window of the events after one index up to another. Indexes start at 1.
    ///
    /// @param after exclusive; 0 starts with the first event
    /// @param upTo inclusive
    public EventWindow(long after, long upTo) {
        this.after = after;
        this.upTo = upTo;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.index() > after && event.index() <= upTo) {
            events.add(event.copy());
        }
    }

    /// The events stored so far, in order.
    public ImmutableList<TraceEvent> events() {
        return ImmutableList.copyOf(events);
    }
}
