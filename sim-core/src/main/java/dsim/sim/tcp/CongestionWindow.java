package dsim.sim.tcp;

/// How many segments a sender may have in flight, by the rules of TCP Reno.
///
/// Sources: RFC 5681, with the first window of RFC 6928, and RFC 2861 for senders that do not use their window.
///
/// While a sender has nothing to send, its congestion window is halved once per retransmission timeout, down to 10
/// segments.
final class CongestionWindow {

    static final int FIRST = 10;
    private static final int LARGEST = Flow.SEND_BUFFER_BYTES / Segment.BYTES_MAX;

    private double size = FIRST;

    /// Below it, the window doubles with each round trip (slow start). From there on, it grows by one segment.
    private double threshold = LARGEST;

    private long transmissions;

    /// The first transmission after the last reduction. That reduction already accounts for the fate of earlier
    /// segments.
    private long reducedAt;

    /// The most segments that a transfer has had in flight since then.
    private int mostInFlight;

    boolean isFull(int inFlight) {
        return inFlight >= (int) size;
    }

    /// Returns the number of this transmission.
    long onTransmission() {
        return transmissions++;
    }

    /// The sender has had more to send than a single segment that could leave at once.
    void onTransfer(int inFlight) {
        mostInFlight = Math.max(mostInFlight, inFlight);
    }

    /// The window grows only if the sender has a use for it.
    void onAcknowledgement(long transmission, boolean hasMoreToSend) {
        if (transmission >= reducedAt && (hasMoreToSend || size < 2 * mostInFlight)) {
            size = Math.min(LARGEST, size + (size < threshold ? 1 : 1 / size));
        }
    }

    /// Halves the window, once for each round trip with losses.
    void onLoss(long transmission) {
        if (transmission >= reducedAt) {
            threshold = Math.max(2, size / 2);
            reduceTo(threshold);
        }
    }

    /// Nothing gets through: slow start begins again with one segment.
    void onTimeout(boolean isFirstInARow) {
        if (isFirstInARow) {
            threshold = Math.max(2, size / 2);
        }
        reduceTo(1);
    }

    boolean hasGrown() {
        return size > FIRST;
    }

    /// Halves a window that has grown, once for each timeout that would fit into a pause of the sender.
    void onPause(long timeouts) {
        if (timeouts > 0) {
            threshold = Math.max(threshold, 0.75 * size);
            reduceTo(Math.max(FIRST, size / (1L << Math.min(timeouts, 30))));
        }
    }

    private void reduceTo(double smaller) {
        size = smaller;
        reducedAt = transmissions;
        mostInFlight = 0;
    }
}
