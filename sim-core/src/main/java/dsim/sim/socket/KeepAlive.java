package dsim.sim.socket;

import dsim.actor.Address;
import dsim.random.Mix;

/// The keep-alive timer of one side of a TCP connection, as in Linux. After a time of silence it sends probes, and it
/// ends the connection if none of them is answered.
///
/// Probes of a healthy connection would keep a run from ever becoming quiescent. So the timer only runs from a call of
/// [#suspect] until a probe is answered. At other times, each probe that would have been due counts as answered.
final class KeepAlive {

    private static final long SECOND = 1_000_000_000L;
    private static final long NEVER = -1;

    /// The values of `SO_KEEPALIVE`, `TCP_KEEPIDLE`, `TCP_KEEPINTVL` and `TCP_KEEPCNT`.
    record Options(boolean isOn, long idleNanos, long intervalNanos, int probes) {

        static final Options OFF = of(false, 0, 0, 0);

        /// Takes the default of Linux for each number that is not positive.
        static Options of(boolean isOn, int idleSeconds, int intervalSeconds, int probes) {
            return new Options(
                    isOn,
                    SECOND * (idleSeconds > 0 ? idleSeconds : 7200),
                    SECOND * (intervalSeconds > 0 ? intervalSeconds : 75),
                    probes > 0 ? probes : 9);
        }
    }

    interface Connection {

        boolean isOpen();

        /// The time since which all sent data has been acknowledged. Linux sends no probes while it repeats data.
        long idleSince();

        /// The value of `TCP_USER_TIMEOUT`; 0 if it is not set.
        long userTimeoutNanos();

        void probe(long id);

        void onTimeout();
    }

    private final Options options;
    private final Kernel kernel;
    private final Address node;
    private final int socket;
    private final Connection connection;

    private long heardAt;
    private long dueAt = NEVER;
    private int unanswered;

    /// The end of the trouble that was reported since the latest probe.
    private long suspectUntil = NEVER;

    KeepAlive(Options options, Kernel kernel, Address node, int socket, Connection connection) {
        this.options = options;
        this.kernel = kernel;
        this.node = node;
        this.socket = socket;
        this.connection = connection;
        this.heardAt = kernel.now();
    }

    /// Starts the timer, unless the trouble ends before the next probe is due.
    void suspect(long untilNanos) {
        suspectUntil = untilNanos;
        if (dueAt == NEVER && kernel.now() < untilNanos) {
            heardAt = kernel.now() - (kernel.now() - silentSince()) % options.idleNanos;
            if (heardAt + options.idleNanos <= untilNanos) {
                wakeAt(heardAt + options.idleNanos);
            }
        }
    }

    void onHeard() {
        heardAt = kernel.now();
        if (unanswered > 0) {
            unanswered = 0;
            stop();
            suspect(suspectUntil);
        }
    }

    void stop() {
        dueAt = NEVER;
    }

    private long silentSince() {
        return Math.max(heardAt, connection.idleSince());
    }

    private void wakeAt(long nanos) {
        dueAt = nanos;
        kernel.schedule(nanos, node, id(), this::onTimer);
    }

    /// Probes have ids of their own, so that they do not change the fate of other packets.
    private long id() {
        return Mix.finish(Mix.step(Mix.step(node.key(), socket), kernel.now()));
    }

    /// As in Linux, a user timeout takes the place of the number of probes.
    private boolean hasWaitedEnough() {
        long limit = connection.userTimeoutNanos();
        return limit > 0 ? unanswered > 0 && kernel.now() - silentSince() >= limit : unanswered >= options.probes;
    }

    private void onTimer() {
        if (kernel.now() != dueAt || !connection.isOpen()) {
            return;
        }
        long firstProbeAt = silentSince() + options.idleNanos;
        if (kernel.now() < firstProbeAt) {
            unanswered = 0;
            wakeAt(firstProbeAt);
        } else if (hasWaitedEnough()) {
            connection.onTimeout();
        } else {
            unanswered++;
            suspectUntil = NEVER;
            connection.probe(id());
            wakeAt(kernel.now() + options.intervalNanos);
        }
    }
}
