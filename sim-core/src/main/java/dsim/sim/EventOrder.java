package dsim.sim;

import dsim.codec.Schema;
import dsim.random.StreamKey;
import dsim.sim.queue.EventQueue;

/// The order of events that are due at the same instant: by phase, then as [TieBreaking] says. It depends on what the
/// events are, never on the order in which they were scheduled, except for faults, actions and canonical ties.
final class EventOrder implements EventQueue.Slots {

    /// Bits of a tie key that hold the phase.
    private static final int PHASE_BITS = 2;

    private static final int TIMER_PHASE = 2;

    /// Separates the random numbers of timers from the random numbers of other events.
    private static final int TIMER = 6;

    private final EventSlots events;
    private final TimerSlots timers;
    private final StreamKey ties;
    private final boolean isCanonical;
    private final Prefetcher prefetcher;

    EventOrder(EventSlots events, TimerSlots timers, StreamKey ties, boolean isCanonical, Prefetcher prefetcher) {
        this.events = events;
        this.timers = timers;
        this.ties = ties;
        this.isCanonical = isCanonical;
        this.prefetcher = prefetcher;
    }

    @Override
    public long due(int slot, long timeNanos) {
        return TimerSlots.isTimer(slot) ? timers.due(slot) : timeNanos;
    }

    @Override
    public boolean before(int a, int b) {
        int phaseOfA = phase(a);
        int phaseOfB = phase(b);
        if (phaseOfA != phaseOfB) {
            return phaseOfA < phaseOfB;
        }
        long orderOfA = withinPhase(a);
        long orderOfB = withinPhase(b);
        if (orderOfA != orderOfB) {
            return orderOfA < orderOfB;
        }
        boolean isRanked = isCanonical && phaseOfA != TIMER_PHASE && events.rank(a) != events.rank(b);
        return isRanked ? events.rank(a) < events.rank(b) : a < b;
    }

    @Override
    public long tieKey(int slot) {
        long phase = phase(slot);
        long order = withinPhase(slot) ^ Long.MIN_VALUE;
        return (phase << (Long.SIZE - PHASE_BITS) | order >>> PHASE_BITS) ^ Long.MIN_VALUE;
    }

    private int phase(int slot) {
        return TimerSlots.isTimer(slot)
                ? TIMER_PHASE
                : EventSlots.kind(events.header(slot)).phase();
    }

    private long withinPhase(int slot) {
        if (TimerSlots.isTimer(slot)) {
            return amongTimers(timers.get(slot));
        }
        long header = events.header(slot);
        if (isCanonical) {
            return header;
        }
        return switch (EventSlots.kind(header)) {
            case DELIVER, SEGMENT, STORED, START, TASK -> ties.at(events.key(slot));
            case FAULT, FAULT_END, ACTION, LAUNCH -> events.key(slot);
        };
    }

    private long amongTimers(ScheduledTimer timer) {
        long fingerprint = Schema.fingerprintOf(timer.value);
        return isCanonical
                ? (long) timer.node.index << Integer.SIZE | fingerprint >>> Integer.SIZE
                : ties.at(timer.node.address.key(), fingerprint, TIMER);
    }

    @Override
    public void prefetch(int[] soon, int count) {
        prefetcher.prefetch(soon, count);
    }
}
