package dsim.sim;

import dsim.actor.Address;
import dsim.trace.MessageTypes;
import java.time.Duration;

/// Thrown when an actor throws an exception, which is the cause. The run ends.
public final class ActorFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Address node;
    private final long timeNanos;

    ActorFailedException(Address node, long timeNanos, Object during, Throwable cause) {
        super(
                "the actor of " + node.host() + " threw " + cause + " while it handled "
                        + (during instanceof Record ? MessageTypes.nameOf(during) : during),
                cause);
        this.node = node;
        this.timeNanos = timeNanos;
    }

    public Address node() {
        return node;
    }

    /// Returns the time of the failure, in virtual time since the run began.
    public Duration at() {
        return Duration.ofNanos(timeNanos);
    }
}
