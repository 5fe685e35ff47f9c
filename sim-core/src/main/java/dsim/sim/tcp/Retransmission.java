package dsim.sim.tcp;

import dsim.network.DeliveryTimes;
import dsim.network.DropReason;
import dsim.network.TcpModel;

/// How long a sender waits before it repeats a segment that has no answer. The values are the same as on Linux; see
/// RFC 6298.
public final class Retransmission {

    private static final long MARGIN_NANOS = 200_000_000L;
    private static final long HANDSHAKE_NANOS = 1_000_000_000L;
    private static final long LONGEST_NANOS = 120_000_000_000L;
    private static final long LONGEST_SIMPLE_NANOS = 3_200_000_000L;

    private Retransmission() {}

    /// The timeout of a segment outside a [Flow], such as a SYN, that was lost so many times.
    public static long timeoutNanos(TcpModel model, int transmissions) {
        return model == TcpModel.SIMPLE
                ? doubled(MARGIN_NANOS, transmissions - 1, LONGEST_SIMPLE_NANOS)
                : doubled(HANDSHAKE_NANOS, transmissions - 1, LONGEST_NANOS);
    }

    /// The timeout of a flow that has had so many timeouts in a row.
    static long timeoutNanos(long roundTripNanos, int timeouts) {
        return doubled(roundTripNanos + MARGIN_NANOS, timeouts, LONGEST_NANOS);
    }

    private static long doubled(long nanos, int times, long longest) {
        return Math.min(longest, nanos << Math.min(times, 10));
    }

    /// When the timeout of a dropped packet begins. During a cut, simple TCP waits until the packet has left, or copies
    /// would fill the queue.
    public static long timerStartNanos(TcpModel model, DeliveryTimes dropped, long nowNanos) {
        return model == TcpModel.SIMPLE && dropped.reason() == DropReason.CUT ? dropped.leavesAt() : nowNanos;
    }
}
