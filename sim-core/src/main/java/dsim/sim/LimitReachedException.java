package dsim.sim;

import java.time.Duration;

/** Thrown when a run reaches one of its {@link Limits}. The run ends. */
public final class LimitReachedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final long timeNanos;

    LimitReachedException(String message, long timeNanos) {
        super(message);
        this.timeNanos = timeNanos;
    }

    /** Returns the time at which the limit was reached, in virtual time since the run began. */
    public Duration at() {
        return Duration.ofNanos(timeNanos);
    }
}
