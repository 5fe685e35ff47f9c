package dsim.network;

/// The line on which a node sends, in the order of sending.
final class Uplink {

    private final Bandwidth bandwidth;
    private long free;

    Uplink(Bandwidth bandwidth) {
        this.bandwidth = bandwidth;
    }

    /// When a message sent now has passed the line, or [Bandwidth#FULL].
    long sentAt(long now, int bytes, boolean isBulk) {
        if (!bandwidth.isLimited()) {
            return now;
        }
        if (bandwidth.passes(bytes, isBulk)) {
            free = Math.max(now, free) + bandwidth.nanos(bytes);
            return now + bandwidth.nanos(bytes);
        }
        long sent = bandwidth.sentAt(now, free, bytes);
        if (sent != Bandwidth.FULL) {
            free = sent;
        }
        return sent;
    }
}
