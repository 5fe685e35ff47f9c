package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableSet;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.run.trail.TrailRecorder;
import dsim.trace.TraceEvent;
import java.util.Locale;

/// Shows the virtual time and the event count of a long run, if standard error is a terminal.
public final class EventCountLine implements TrailRecorder.Follower, AutoCloseable {

    /// Number of events between two reads of the clock.
    private static final long EVENTS = 1 << 14;

    private final Console console;
    private final StatusLine line;
    private String stage = "";

    public EventCountLine(Console console) {
        this.console = console;
        this.line = new StatusLine(console);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return console.isWatched() ? ALL_KINDS : ImmutableSet.of();
    }

    @Override
    public void on(TraceEvent event) {
        if (console.isWatched() && event.index() % EVENTS == 0 && line.isDue()) {
            line.show(stage
                    + String.format(
                            Locale.ROOT,
                            "%s of virtual time, %,d events",
                            RunText.time(event.timeNanos()),
                            event.index()));
        }
    }

    @Override
    public void onRepetition() {
        stage = "again, for the report: ";
    }

    /// Clears the line.
    @Override
    public void close() {
        line.close();
    }
}
