package dsim.scenarios.run.trail;

import dsim.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/// Keeps the latest events of a run. It reuses its objects, so that a long run allocates no memory for them.
final class EventRing {

    private static final int EVENTS_MAX = 1 << 16;
    private static final long BYTES_MAX = 16 << 20;

    private static final class Slot {
        final TraceEvent event = new TraceEvent();
        long index;
    }

    private final Deque<Slot> slots = new ArrayDeque<>();
    private long bytes;

    boolean isFull() {
        return slots.size() == EVENTS_MAX || bytes > BYTES_MAX;
    }

    void add(TraceEvent event, long index) {
        Slot slot = isFull() ? removeOldest() : new Slot();
        while (isFull()) {
            removeOldest();
        }
        slot.event.set(
                event.kind(),
                event.timeNanos(),
                event.node(),
                event.peer(),
                event.subject(),
                event.message(),
                event.bytes(),
                event.reason());
        slot.index = index;
        bytes += event.bytes();
        slots.addLast(slot);
    }

    private Slot removeOldest() {
        Slot oldest = slots.removeFirst();
        bytes -= oldest.event.bytes();
        return oldest;
    }

    /// A step for each event, oldest first.
    Stream<Step> steps() {
        return slots.stream().map(slot -> new Step(slot.event, slot.index));
    }

    void clear() {
        slots.clear();
        bytes = 0;
    }
}
