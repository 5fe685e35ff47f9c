package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Optional;

/**
 * The result of a check.
 *
 * @param name the check, such as {@code always at-most-one-leader}
 * @param holds whether it passed
 * @param evaluated how many times it was evaluated; if 0, {@code holds} means little
 * @param atNanos when it was decided, since the run began
 * @param node the node that it is about, or {@link TraceEvent#noNode()}
 * @param explanation the reason, in a clause without a full stop
 * @param cause of a failure, the last event that changed the explanation
 * @param involved further nodes that the explanation is about; may include {@code node}
 * @param isVerbatim whether the explanation may quote the output of a program, so that reports must not reword it
 */
public record Verdict(
        String name,
        boolean holds,
        long evaluated,
        long atNanos,
        Address node,
        String explanation,
        Optional<TraceEvent> cause,
        ImmutableList<Address> involved,
        boolean isVerbatim) {

    /** A verdict that quotes no program. */
    public Verdict(
            String name,
            boolean holds,
            long evaluated,
            long atNanos,
            Address node,
            String explanation,
            Optional<TraceEvent> cause,
            ImmutableList<Address> involved) {
        this(name, holds, evaluated, atNanos, node, explanation, cause, involved, false);
    }

    /** A verdict about at most one node. */
    public Verdict(
            String name,
            boolean holds,
            long evaluated,
            long atNanos,
            Address node,
            String explanation,
            Optional<TraceEvent> cause) {
        this(name, holds, evaluated, atNanos, node, explanation, cause, ImmutableList.of());
    }

    /** @deprecated use {@link #explanation} */
    @Deprecated(since = "0.2.0")
    public String says() {
        return explanation;
    }

    /** @deprecated use {@link #cause} */
    @Deprecated(since = "0.2.0")
    public Optional<TraceEvent> during() {
        return cause;
    }
}
