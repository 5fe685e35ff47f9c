package dsim.scenarios.live;

import dsim.live.control.HostControl;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;

/// Ends a live run when nothing more can happen, for `stop: {when: quiescent}`.
///
/// The run ends when the plan is done, no timer is set, and nothing has happened for half a second.
final class Quiescence implements TraceSink {

    static final long LOOK_EVERY_NANOS = Duration.ofMillis(100).toNanos();

    /// Messages on their way are invisible. The host reads its sockets between any two looks, however busy the machine
    /// is.
    private static final int QUIET_LOOKS = 5;

    private final HostControl<?> host;
    private final Runnable stop;
    private int quietLooks;

    Quiescence(HostControl<?> host, Runnable stop) {
        this.host = host;
        this.stop = stop;
    }

    @Override
    public void on(TraceEvent event) {
        quietLooks = 0;
    }

    /// Looks at the run now, and from then on regularly.
    void look() {
        quietLooks = host.isIdle() ? quietLooks + 1 : 0;
        if (quietLooks > QUIET_LOOKS) {
            stop.run();
        } else {
            host.at(host.nanos() + LOOK_EVERY_NANOS, this::look);
        }
    }
}
