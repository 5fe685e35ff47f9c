package dsim.check;

import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;

/** An event of a {@link Property} with its node and time. */
record Evidence(Address node, long atNanos, Property.Event event) {

    Evidence(TraceEvent at, Property.Event event) {
        this(at.node(), at.timeNanos(), event);
    }

    /** Such as {@code decided x at 1.000 s ('the value is x')}. */
    String action() {
        return event + " at " + Numbers.fixed(atNanos / 1e9, 3) + " s"
                + (event.line().isEmpty() ? "" : " ('" + event.line() + "')");
    }

    @Override
    public String toString() {
        return node.host() + " " + action();
    }
}
