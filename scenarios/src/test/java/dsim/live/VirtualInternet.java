package dsim.live;

import dsim.actor.Address;
import dsim.random.Rng;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// The clock and the network that connect several [VirtualProcess]es. The network delays bytes by 1 to 5 ms, and loses
/// none.
public final class VirtualInternet {

    private static final Instant BEGINNING = Instant.parse("2026-01-01T09:00:00Z");

    private record Task(long nanos, long order, Runnable work) {}

    /// A node that listens at an address, and its process.
    record Listener(VirtualProcess process, LiveNode node) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::nanos).thenComparingLong(Task::order));
    private final Map<Address, Listener> listeners = new HashMap<>();
    private final Rng latencies;
    private long nanos;
    private long scheduled;
    private int usedPorts;

    public VirtualInternet(Rng latencies) {
        this.latencies = latencies;
    }

    public Instant now() {
        return BEGINNING.plusNanos(nanos);
    }

    /// Runs a task after a delay.
    public void after(Duration delay, Runnable work) {
        at(nanos + delay.toNanos(), work);
    }

    /// Lets time pass, and runs the tasks that become due.
    public void pass(Duration time) {
        long end = nanos + time.toNanos();
        while (!tasks.isEmpty() && tasks.element().nanos() <= end) {
            Task task = tasks.remove();
            nanos = task.nanos();
            task.work().run();
        }
        nanos = end;
    }

    long nanos() {
        return nanos;
    }

    void at(long dueNanos, Runnable work) {
        tasks.add(new Task(Math.max(nanos, dueNanos), scheduled++, work));
    }

    Duration drawLatency() {
        return latencies.between(Duration.ofMillis(1), Duration.ofMillis(5));
    }

    /// A port for an outgoing connection, from the range that Linux uses.
    int ephemeralPort() {
        return 32768 + usedPorts++ % 28000;
    }

    void listen(VirtualProcess process, LiveNode node) {
        listeners.put(node.address, new Listener(process, node));
    }

    Optional<Listener> listenerAt(Address address) {
        return Optional.ofNullable(listeners.get(address))
                .filter(listener -> listener.process().isAlive());
    }
}
