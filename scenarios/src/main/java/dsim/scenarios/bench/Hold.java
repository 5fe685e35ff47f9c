package dsim.scenarios.bench;

import dsim.random.Distributions;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.sim.queue.EventQueue;
import java.util.PriorityQueue;

/// The hold model for event queues. Increments are precomputed, so that only the queue is measured.
final class Hold implements Workload.Execution {

    private static final int STEPS = 100_000;
    private static final int INCREMENTS = 1 << 16;
    private static final double MEAN_NANOS = 1e6;

    private final long[] increments = new long[INCREMENTS];
    private final Workload.Execution execution;
    private int next;

    Hold(Engine engine, int size) {
        StreamKey key = StreamKey.of(Seed.of(1), "hold");
        for (int i = 0; i < INCREMENTS; i++) {
            increments[i] = 1 + (long) (Distributions.exponential(key.at(i)) * MEAN_NANOS);
        }
        this.execution = engine == Engine.BASELINE ? baseline(size) : ours(size);
    }

    @Override
    public long advance() {
        return execution.advance();
    }

    private long increment() {
        return increments[next++ & INCREMENTS - 1];
    }

    private Workload.Execution ours(int size) {
        EventQueue queue = new EventQueue(new EventQueue.Slots() {
            @Override
            public boolean before(int a, int b) {
                return a < b;
            }

            @Override
            public void prefetch(int[] soon, int count) {}
        });
        for (int slot = 0; slot < size; slot++) {
            queue.add(increment(), slot);
        }
        return () -> {
            for (int i = 0; i < STEPS; i++) {
                int slot = queue.poll();
                queue.add(queue.time() + increment(), slot);
            }
            return STEPS;
        };
    }

    private record Pending(long time, long tie, Object payload) implements Comparable<Pending> {

        @Override
        public int compareTo(Pending other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(tie, other.tie);
        }
    }

    private Workload.Execution baseline(int size) {
        PriorityQueue<Pending> queue = new PriorityQueue<>();
        for (int i = 0; i < size; i++) {
            queue.add(new Pending(increment(), i, this));
        }
        return () -> {
            for (int i = 0; i < STEPS; i++) {
                Pending event = queue.remove();
                queue.add(new Pending(event.time + increment(), event.tie, event.payload));
            }
            return STEPS;
        };
    }
}
