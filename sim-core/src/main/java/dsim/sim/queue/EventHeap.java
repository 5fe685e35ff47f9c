package dsim.sim.queue;

import java.util.Arrays;

/// A 4-ary heap of events by time.
final class EventHeap {

    /// The order of slots that are due at the same time.
    interface Ties {
        boolean before(int a, int b);
    }

    private final Ties ties;
    private long[] times = new long[16];
    private int[] slots = new int[16];
    private int size;

    EventHeap(Ties ties) {
        this.ties = ties;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    long firstTime() {
        return times[0];
    }

    int firstSlot() {
        return slots[0];
    }

    void add(long timeNanos, int slot) {
        if (size == times.length) {
            times = Arrays.copyOf(times, size + size / 2);
            slots = Arrays.copyOf(slots, size + size / 2);
        }
        int hole = size++;
        while (hole > 0) {
            int parent = (hole - 1) / 4;
            if (!isBefore(timeNanos, slot, parent)) {
                break;
            }
            times[hole] = times[parent];
            slots[hole] = slots[parent];
            hole = parent;
        }
        times[hole] = timeNanos;
        slots[hole] = slot;
    }

    void removeFirst() {
        size--;
        long time = times[size];
        int slot = slots[size];
        int hole = 0;
        for (int child = 1; child < size; child = 4 * hole + 1) {
            int first = child;
            for (int i = child + 1; i < Math.min(child + 4, size); i++) {
                if (isBefore(times[i], slots[i], first)) {
                    first = i;
                }
            }
            if (!isBefore(times[first], slots[first], size)) {
                break;
            }
            times[hole] = times[first];
            slots[hole] = slots[first];
            hole = first;
        }
        times[hole] = time;
        slots[hole] = slot;
    }

    private boolean isBefore(long time, int slot, int other) {
        return time != times[other] ? time < times[other] : ties.before(slot, slots[other]);
    }

    void copyTo(Calendar calendar) {
        for (int i = 0; i < size; i++) {
            calendar.add(times[i], slots[i]);
        }
    }
}
