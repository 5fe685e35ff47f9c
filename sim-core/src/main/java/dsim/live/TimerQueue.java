package dsim.live;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// The timers of all nodes, ordered by due time, then by the order in which they were set.
///
/// All nodes share one thread, which may fall behind. A node must not time out on an answer that is waiting in its
/// socket, or on a request that is waiting in its peer's socket. So the event loop first reads the sockets until a turn
/// finds nothing, and only then do the due timers fire.
final class TimerQueue {

    /// Due timers wait for at most this many turns of the event loop, so that a flood of input cannot starve them.
    private static final int TURNS_MAX = 8;

    private record Entry(long dueNanos, long order, LiveNode node, long number) {}

    private record Key(LiveNode node, long number) {}

    private final EventLoop loop;
    private final LongSupplier nanos;
    private final ObjLongConsumer<LiveNode> onDue;
    private final TreeSet<Entry> entries =
            new TreeSet<>(Comparator.comparingLong(Entry::dueNanos).thenComparingLong(Entry::order));
    private final Map<Key, Entry> byKey = new HashMap<>();
    private long set;
    private long steps;
    private long longestDelayNanos;
    private boolean isAwake;
    private long wakeAt = Long.MAX_VALUE;
    private @Nullable Future<?> wake;

    TimerQueue(EventLoop loop, LongSupplier nanos, ObjLongConsumer<LiveNode> onDue) {
        this.loop = loop;
        this.nanos = nanos;
        this.onDue = onDue;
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

    /// Notes that the host has found something to do in the present turn of the event loop.
    void onStep() {
        steps++;
    }

    /// The longest time by which a timer was handled after it was due.
    Duration longestDelay() {
        return Duration.ofNanos(longestDelayNanos);
    }

    private void scheduleWake() {
        if (!isAwake && !entries.isEmpty() && entries.first().dueNanos() < wakeAt) {
            if (wake != null) {
                wake.cancel(false);
            }
            wakeAt = entries.first().dueNanos();
            wake = loop.schedule(this::wake, wakeAt - nanos.getAsLong(), TimeUnit.NANOSECONDS);
        }
    }

    private void wake() {
        isAwake = true;
        fireAfterReading(nanos.getAsLong(), TURNS_MAX);
    }

    /// A scheduled task runs only in the next turn of the event loop, and each turn begins by reading the sockets.
    private void fireAfterReading(long wokenAt, int turnsLeft) {
        long stepsBefore = steps;
        Runnable afterReading = () -> {
            if (steps > stepsBefore && turnsLeft > 1) {
                fireAfterReading(wokenAt, turnsLeft - 1);
            } else {
                fire(wokenAt);
            }
        };
        wake = loop.schedule(afterReading, 0, TimeUnit.NANOSECONDS);
    }

    /// Fires only the timers that were due on waking, so that a timer that is always set again without delay blocks
    /// nothing.
    private void fire(long wokenAt) {
        longestDelayNanos = Math.max(longestDelayNanos, nanos.getAsLong() - wakeAt);
        while (!entries.isEmpty() && entries.first().dueNanos() <= wokenAt) {
            Entry entry = entries.pollFirst();
            byKey.remove(new Key(entry.node(), entry.number()));
            onDue.accept(entry.node(), entry.number());
        }
        isAwake = false;
        wakeAt = Long.MAX_VALUE;
        scheduleWake();
    }
}
