package dsim.check;

import com.google.common.base.Ascii;
import dsim.actor.Address;

/** A request of a client, and what has become of it so far. */
public final class ClientRequest {

    /** What has become of a request. */
    public enum Outcome {
        DONE,
        /** It was turned down and has no effect. */
        REFUSED,
        /** It may or may not have taken effect. */
        UNANSWERED;

        @Override
        public String toString() {
            return Ascii.toLowerCase(name());
        }
    }

    private final long atNanos;
    private final Address node;
    private final Object message;
    private Outcome outcome = Outcome.UNANSWERED;
    private String reason = "the node has not received it";

    ClientRequest(long atNanos, Address node, Object message) {
        this.atNanos = atNanos;
        this.node = node;
        this.message = message;
    }

    /** When the client makes it, in nanoseconds since the run began. */
    public long atNanos() {
        return atNanos;
    }

    public Address node() {
        return node;
    }

    public Object message() {
        return message;
    }

    public Outcome outcome() {
        return outcome;
    }

    /** Why it is not done; empty if it is. */
    public String reason() {
        return reason;
    }

    void set(Outcome newOutcome, String newReason) {
        outcome = newOutcome;
        reason = newReason;
    }
}
