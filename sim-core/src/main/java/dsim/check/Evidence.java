package dsim.check;

import com.google.common.base.Strings;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/// An event of a [Property] with its process, and a copy of the trace event that reported it.
record Evidence(Party process, TraceEvent source, Property.Event event) {

    private static final int QUOTED_MAX = 240;
    private static final int CONTEXT = 20;

    /// A node, or a thread that acts as a process.
    ///
    /// @param thread empty for the node itself
    record Party(Address node, String thread) {

        @Override
        public String toString() {
            return thread.isEmpty() ? node.host() : thread + " on " + node.host();
        }
    }

    /// The evidence in an event; empty if that is none of a property.
    static Optional<Evidence> in(TraceEvent at) {
        if (at.subject() instanceof Property.DecidedBy by) {
            return of(at, by.thread(), by.decision());
        } else if (at.subject() instanceof Property.DeliveredBy by) {
            return of(at, by.thread(), by.delivery());
        }
        return at.subject() instanceof Property.Event event ? of(at, "", event) : Optional.empty();
    }

    private static Optional<Evidence> of(TraceEvent at, String thread, Property.Event event) {
        return Optional.of(new Evidence(new Party(at.node(), thread), at.copy(), event));
    }

    long atNanos() {
        return source.timeNanos();
    }

    Address node() {
        return process.node();
    }

    /// Leaves out the middle of a string that is too long to be quoted.
    static String shortened(String text) {
        return text.length() <= QUOTED_MAX
                ? text
                : part(text, 0, QUOTED_MAX / 4) + " ... " + part(text, text.length() - QUOTED_MAX / 4, text.length());
    }

    /// Shows where two values differ, as a further clause, if they are too long to be quoted in full.
    static String difference(String one, String other) {
        if (Math.max(one.length(), other.length()) <= QUOTED_MAX / 2) {
            return "";
        }
        int at = Strings.commonPrefix(one, other).length();
        return "; they differ at character " + Numbers.grouped(at + 1L) + ": " + around(one, at) + " and "
                + around(other, at);
    }

    /// A substring that does not split a character of two chars.
    private static String part(String text, int from, int to) {
        IntUnaryOperator boundary = at -> at > 0 && Character.isHighSurrogate(text.charAt(at - 1)) ? at - 1 : at;
        return text.substring(boundary.applyAsInt(from), boundary.applyAsInt(to));
    }

    private static String around(String text, int at) {
        return "'" + part(text, Math.max(0, at - CONTEXT), Math.min(text.length(), at + CONTEXT)) + "'";
    }

    /// Describes what the node did, such as `decided x at 1.000 s ('the value is x')`.
    String action() {
        return shortened(event.toString()) + " at " + Numbers.fixed(Numbers.inSeconds(atNanos()), 3) + " s"
                + (event.line().isEmpty() ? "" : " ('" + event.line() + "')");
    }

    @Override
    public String toString() {
        return process + " " + action();
    }
}
