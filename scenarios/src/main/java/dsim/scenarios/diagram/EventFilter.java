package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import dsim.trace.MessageTypes;

/**
 * Selects events of a run.
 *
 * @param time when a message is sent, or another event happens, in nanoseconds since the run began
 * @param nodes the names of both nodes of a message, or of the node of another event; empty: all
 * @param types types of messages, observations and timers; empty: all
 */
public record EventFilter(Range<Long> time, ImmutableSet<String> nodes, ImmutableSet<String> types) {

    /** Selects all events. */
    public static final EventFilter ALL = new EventFilter(Range.all(), ImmutableSet.of(), ImmutableSet.of());

    public boolean selects(long atNanos, String node) {
        return time.contains(atNanos) && hasNode(node);
    }

    public boolean hasNode(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    public boolean selects(Object subject) {
        return types.isEmpty() || types.stream().anyMatch(MessageTypes.nameOf(subject)::equalsIgnoreCase);
    }
}
