package dsim.sim;

import dsim.sim.queue.EventQueue;
import org.jspecify.annotations.Nullable;

/// A timer of a node, with at most one valid event in the queue. Setting the timer to a later time changes only [#due]:
/// the event stays where it is, and is moved when the queue reaches it.
final class ScheduledTimer {

    static final long NEVER = EventQueue.NEVER;
    static final int NO_SLOT = -1;

    final SimNode node;

    /// The value that the actor passed to `setTimer`.
    final Object value;

    /// The next timer in the node's list.
    @Nullable
    ScheduledTimer next;

    /// The slot of the valid event. Events of this timer in other slots are obsolete.
    int slot = NO_SLOT;

    /// The time at which the event is in the queue, never after [#due]; [#NEVER] if there is no event.
    long queuedAt = NEVER;

    /// When the timer fires; [#NEVER] if it was cancelled.
    long due = NEVER;

    ScheduledTimer(SimNode node, Object value, @Nullable ScheduledTimer next) {
        this.node = node;
        this.value = value;
        this.next = next;
    }

    @SuppressWarnings("ReferenceEquality") // the same object needs no call of equals
    boolean isFor(Object other) {
        return value == other || value.equals(other);
    }

    /// Makes the event in the queue obsolete.
    void invalidate() {
        slot = NO_SLOT;
    }
}
