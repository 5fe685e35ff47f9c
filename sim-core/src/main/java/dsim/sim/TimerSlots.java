package dsim.sim;

import dsim.sim.queue.EventQueue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The timers that have an event in the queue, by slot: 4 bytes an event, since the timer knows the rest. Their slots
/// are above the slots of [EventSlots].
final class TimerSlots {

    /// The lowest slot of a timer, and the number of slots for either kind of event.
    static final int FIRST = EventQueue.SLOT_MAX / 2 + 1;

    private static final int INITIAL_SIZE = 64;

    private @Nullable ScheduledTimer[] timers = new ScheduledTimer[INITIAL_SIZE];
    private int used;

    /// A stack: the slot freed last is reused first.
    private int[] free = new int[INITIAL_SIZE];

    private int freeCount;

    static boolean isTimer(int slot) {
        return slot >= FIRST;
    }

    /// Returns a slot for an event of a timer.
    int take(ScheduledTimer timer) {
        int index = freeCount > 0 ? free[--freeCount] : used++;
        if (index == timers.length) {
            timers = Arrays.copyOf(timers, index + (index >> 1));
        }
        timers[index] = timer;
        return FIRST + index;
    }

    private void release(int slot) {
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, freeCount + (freeCount >> 1));
        }
        timers[slot - FIRST] = null;
        free[freeCount++] = slot - FIRST;
    }

    ScheduledTimer get(int slot) {
        ScheduledTimer timer = timers[slot - FIRST];
        if (timer == null) {
            throw new AssertionError("no timer has slot " + slot);
        }
        return timer;
    }

    /// When the event of a slot is due by now; [ScheduledTimer#NEVER], and the slot is free, if it is obsolete.
    long due(int slot) {
        ScheduledTimer timer = get(slot);
        if (releaseIfCancelled(slot)) {
            return ScheduledTimer.NEVER;
        } else if (timer.queuedAt != timer.due) {
            timer.queuedAt = timer.due;
        }
        return timer.due;
    }

    /// Frees a slot if its timer was cancelled or has another event by now. Returns whether the slot is free.
    boolean releaseIfCancelled(int slot) {
        ScheduledTimer timer = get(slot);
        if (timer.slot != slot) {
            release(slot);
            return true;
        } else if (timer.due == ScheduledTimer.NEVER) {
            remove(timer);
            return true;
        }
        return false;
    }

    /// Removes a timer that is not set any more from here and from its node.
    void remove(ScheduledTimer timer) {
        release(timer.slot);
        timer.node.remove(timer);
    }
}
