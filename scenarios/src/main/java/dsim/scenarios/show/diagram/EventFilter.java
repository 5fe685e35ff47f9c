package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import dsim.trace.MessageTypes;

/// Selects events of a run.
///
/// @param time when a message is sent, or another event happens, in nanoseconds since the run began
/// @param nodes the names of the chosen nodes; empty: all
/// @param types types of messages, observations and timers; empty: all
public record EventFilter(Range<Long> time, ImmutableSet<String> nodes, ImmutableSet<String> types) {

    /// Selects all events.
    public static final EventFilter ALL = new EventFilter(Range.all(), ImmutableSet.of(), ImmutableSet.of());

    public boolean selects(long atNanos, String node) {
        return time.contains(atNanos) && hasNode(node);
    }

    /// Selects the messages between the chosen nodes. If only one node is chosen, selects all messages from it and to
    /// it.
    public boolean selects(long sentAtNanos, String from, String to) {
        return time.contains(sentAtNanos)
                && (nodes.size() == 1 ? hasNode(from) || hasNode(to) : hasNode(from) && hasNode(to));
    }

    public boolean hasNode(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    public boolean selects(Object subject) {
        return types.isEmpty() || types.stream().anyMatch(MessageTypes.nameOf(subject)::equalsIgnoreCase);
    }
}
