package dsim.live;

import java.util.Comparator;
import java.util.PriorityQueue;

/// Holds datagrams back for the latency of an emulated network, and releases them in the order of their times.
final class DelayLine {

    private record Held(long dueNanos, long order, Runnable release) {}

    private final Sockets sockets;
    private final PriorityQueue<Held> held =
            new PriorityQueue<>(Comparator.comparingLong(Held::dueNanos).thenComparingLong(Held::order));
    private long added;

    DelayLine(Sockets sockets) {
        this.sockets = sockets;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the sockets report the exceptions of steps
    void add(long dueNanos, Runnable release) {
        held.add(new Held(dueNanos, added++, release));
        sockets.schedule(() -> releaseUpTo(dueNanos), dueNanos - sockets.nanos());
    }

    /// The event loop alone would not keep the order of datagrams that are due a few nanoseconds apart.
    private void releaseUpTo(long nanos) {
        while (!held.isEmpty() && held.element().dueNanos() <= nanos) {
            Held next = held.remove();
            sockets.run(_ -> next.release().run());
        }
    }

    boolean isEmpty() {
        return held.isEmpty();
    }
}
