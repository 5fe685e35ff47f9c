package dsim.live;

import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The timers of all nodes, ordered by due time, then by the order in which they were set. */
final class TimerQueue {

    private record Entry(long dueNanos, long order, LiveNode node, long number) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return dueNanos != other.dueNanos
                    ? Long.compare(dueNanos, other.dueNanos)
                    : Long.compare(order, other.order);
        }
    }

    private record Key(LiveNode node, long number) {}

    /** Handles a timer that is due. */
    interface Handler {
        void fire(LiveNode node, long number);
    }

    private final EventLoop loop;
    private final LongSupplier nanos;
    private final Handler handler;
    private final TreeSet<Entry> entries = new TreeSet<>();
    private final Map<Key, Entry> byKey = new HashMap<>();
    private long set;
    private long wakeAt = Long.MAX_VALUE;
    private @Nullable Future<?> wake;

    TimerQueue(EventLoop loop, LongSupplier nanos, Handler handler) {
        this.loop = loop;
        this.nanos = nanos;
        this.handler = handler;
    }

    void set(LiveNode node, long number, long dueNanos) {
        Entry entry = new Entry(dueNanos, ++set, node, number);
        entries.add(entry);
        byKey.put(new Key(node, number), entry);
        scheduleWake();
    }

    void cancel(LiveNode node, long number) {
        Entry entry = byKey.remove(new Key(node, number));
        if (entry != null) {
            entries.remove(entry);
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    private void scheduleWake() {
        if (!entries.isEmpty() && entries.first().dueNanos() < wakeAt) {
            if (wake != null) {
                wake.cancel(false);
            }
            wakeAt = entries.first().dueNanos();
            wake = loop.schedule(this::wake, wakeAt - nanos.getAsLong(), TimeUnit.NANOSECONDS);
        }
    }

    /** Fires the timers that are due at the beginning, so that a timer that is always set again without delay blocks nothing. */
    private void wake() {
        wakeAt = Long.MAX_VALUE;
        long now = nanos.getAsLong();
        while (!entries.isEmpty() && entries.first().dueNanos() <= now) {
            Entry entry = entries.pollFirst();
            byKey.remove(new Key(entry.node(), entry.number()));
            handler.fire(entry.node(), entry.number());
        }
        scheduleWake();
    }
}
