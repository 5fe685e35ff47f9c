package dsim.sim.tcp;

import java.util.Optional;
import java.util.function.Consumer;

/// The bytes that travel in one packet: a part of a write, or several small writes.
final class Segment {

    /// The bytes that remain of Ethernet's 1,500 after the headers and options that Linux sends.
    static final int BYTES_MAX = 1448;

    static final int HEADER_BYTES = 40;
    static final long NEVER = Long.MAX_VALUE;

    final long id;
    final int bytes;

    /// The number of bytes in the flow up to the end of this segment.
    final long end;

    /// The number of writes in the flow that are complete with this segment.
    final long completeWrites;

    /// The faults of the message that it begins with.
    final Optional<Consumer<Runnable>> faults;

    int transmissions;

    /// The number of transmissions that the flow made before this segment's latest transmission. The times below belong
    /// to that transmission.
    long number;

    long leavesAt;
    long arrivesAt;
    long acknowledgedAt;

    /// Whether it has left, and will arrive.
    boolean isOnItsWay;

    Segment(long id, int bytes, long end, long completeWrites, Optional<Consumer<Runnable>> faults) {
        this.id = id;
        this.bytes = bytes;
        this.end = end;
        this.completeWrites = completeWrites;
        this.faults = faults;
    }

    boolean isLost() {
        return arrivesAt == NEVER;
    }
}
