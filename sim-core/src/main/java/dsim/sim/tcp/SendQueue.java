package dsim.sim.tcp;

import dsim.random.Mix;
import java.util.ArrayDeque;
import java.util.Optional;

/// The writes that wait at the sender. It cuts large ones into segments, and packs small ones together.
final class SendQueue {

    private final ArrayDeque<Write> unsent = new ArrayDeque<>(1);
    private long writes;
    private long written;
    private long sent;

    void add(Write write) {
        write.number = writes++;
        write.start = written;
        written += write.bytes;
        unsent.add(write);
    }

    boolean isEmpty() {
        return unsent.isEmpty();
    }

    /// The number of bytes that were added.
    long written() {
        return written;
    }

    /// The number of bytes in the flow up to the end of the next segment, at most.
    long nextEnd() {
        return Math.min(written, sent + Segment.BYTES_MAX);
    }

    /// Takes the next segment. A message with faults of its own begins a new one, so that they spare the messages
    /// before.
    Segment take() {
        long start = sent;
        long end = nextEnd();
        Write first = unsent.element();
        Write last;
        do {
            last = unsent.element();
            sent = Math.min(end, last.end());
            if (sent == last.end()) {
                unsent.remove();
            }
        } while (sent == last.end() && mayJoin(end));
        int bytes = (int) (sent - start);
        long complete = writes - unsent.size();
        return start == first.start
                ? new Segment(first.id, bytes, sent, complete, first.faults)
                : new Segment(Mix.finish(first.id + start - first.start), bytes, sent, complete, Optional.empty());
    }

    private boolean mayJoin(long end) {
        Write next = unsent.peek();
        return next != null && next.faults.isEmpty() && (sent < end || next.bytes == 0);
    }

    void clear() {
        unsent.clear();
    }
}
