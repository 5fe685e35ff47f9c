package dsim.check;

import com.google.common.base.Ascii;
import dsim.actor.Address;

/// A request of a client, with its outcome so far.
public final class ClientRequest {

    /// The outcome of a request.
    public enum Outcome {
        DONE,
        /// The request was rejected, and has no effect.
        REFUSED,
        /// The request got no answer, so it may or may not have taken effect.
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

    /// Returns the time of the request, in nanoseconds since the run began.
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

    /// Why it is not done; empty if it is.
    public String reason() {
        return reason;
    }

    void set(Outcome newOutcome, String newReason) {
        outcome = newOutcome;
        reason = newReason;
    }
}
