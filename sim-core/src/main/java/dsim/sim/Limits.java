package dsim.sim;

/// Limits of a run. Reaching one of the first three ends the run with a [LimitReachedException].
///
/// @param events number of events
/// @param eventsPerInstant number of events at one instant of virtual time; stops loops without delay
/// @param pending number of pending events; above [#PENDING_MAX] it is lowered to that
/// @param frameBytes size of a message; a larger one is dropped with reason `oversize`
public record Limits(long events, long eventsPerInstant, int pending, int frameBytes) {

    /// The most events that may be pending.
    public static final int PENDING_MAX = TimerSlots.FIRST;

    /// Ten million events, also at one instant; [#PENDING_MAX] pending; 1 MiB a message.
    public static final Limits DEFAULT = new Limits(10_000_000, 10_000_000, PENDING_MAX, 1 << 20);

    public Limits {
        if (events < 1 || eventsPerInstant < 1 || pending < 1 || frameBytes < 1) {
            throw new IllegalArgumentException("limits must be positive, but one of " + events + ", " + eventsPerInstant
                    + ", " + pending + ", " + frameBytes + " is not");
        }
        pending = Math.min(pending, PENDING_MAX);
    }
}
