package dsim.trace;

import com.google.common.collect.ImmutableList;

/** @deprecated use {@link EventWindow} */
@Deprecated(since = "0.2.0")
public final class Window implements TraceSink {

    private final EventWindow window;

    public Window(long after, long upTo) {
        this.window = new EventWindow(after, upTo);
    }

    @Override
    public void on(TraceEvent event) {
        window.on(event);
    }

    public ImmutableList<TraceEvent> steps() {
        return window.events();
    }
}
