package dsim.check;

import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** An event of a {@link Property} with its process and time. */
record Evidence(Party process, long atNanos, Property.Event event) {

    /**
     * A node, or a thread that acts as a process.
     *
     * @param thread empty for the node itself
     */
    record Party(Address node, String thread) {

        @Override
        public String toString() {
            return thread.isEmpty() ? node.host() : thread + " on " + node.host();
        }
    }

    /** The evidence in an event; empty if that is none of a property. */
    static Optional<Evidence> in(TraceEvent at) {
        if (at.subject() instanceof Property.DecidedBy by) {
            return of(at, by.thread(), by.decision());
        } else if (at.subject() instanceof Property.DeliveredBy by) {
            return of(at, by.thread(), by.delivery());
        }
        return at.subject() instanceof Property.Event event ? of(at, "", event) : Optional.empty();
    }

    private static Optional<Evidence> of(TraceEvent at, String thread, Property.Event event) {
        return Optional.of(new Evidence(new Party(at.node(), thread), at.timeNanos(), event));
    }

    Address node() {
        return process.node();
    }

    /** Describes what the node did, such as {@code decided x at 1.000 s ('the value is x')}. */
    String action() {
        return event + " at " + Numbers.fixed(atNanos / 1e9, 3) + " s"
                + (event.line().isEmpty() ? "" : " ('" + event.line() + "')");
    }

    @Override
    public String toString() {
        return process + " " + action();
    }
}
