package dsim.sim.socket;

/** The retransmission timeout of simulated TCP: it doubles from 200 ms (as in Linux, RFC 6298) to 3.2 s. */
public final class Retransmission {

    private static final long FIRST_TIMEOUT_NANOS = 200_000_000L;
    private static final long LONGEST_TIMEOUT_NANOS = 3_200_000_000L;

    private Retransmission() {}

    /** The time until the next transmission of a segment that was lost so many times. */
    public static long timeoutNanos(int transmissions) {
        return Math.min(LONGEST_TIMEOUT_NANOS, FIRST_TIMEOUT_NANOS << Math.min(transmissions - 1, 10));
    }
}
