package dsim.algorithms.election.history;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Follows the messages that a partition has held up. TCP may deliver them long after the nodes have agreed again.
final class HeldUpMessages {

    private record Route(Address sender, Address receiver) {}

    private final Partitions partitions;
    private final Map<Long, Route> underWay = new HashMap<>();

    /// The ids of the messages that were waiting when their partition ended, and of the reactions to these messages.
    private final Set<Long> late = new HashSet<>();

    private final Set<Address> receivers = new HashSet<>();

    /// Whether the running handler reacts to a late message.
    private boolean isReaction;

    HeldUpMessages(Partitions partitions) {
        this.partitions = partitions;
    }

    /// Receives each event before the partitions do.
    void on(TraceEvent event) {
        switch (event.kind()) {
            case SEND -> {
                underWay.put(event.message(), new Route(event.node(), event.peer()));
                if (isReaction) {
                    late.add(event.message());
                }
            }
            case DROP -> {
                underWay.remove(event.message());
                late.remove(event.message());
            }
            case DELIVER -> {
                underWay.remove(event.message());
                isReaction = late.remove(event.message());
                if (isReaction) {
                    receivers.add(event.node());
                }
            }
            case FAULT_END ->
                underWay.forEach((id, route) -> {
                    if (partitions.separate(route.sender(), route.receiver())) {
                        late.add(id);
                    }
                });
            case START, TIMER, ACTION, DISCONNECT -> isReaction = false;
            default -> {}
        }
    }

    /// Whether a node that starts an election has received a late message since its last election. A message explains
    /// only one election.
    boolean explainElectionOf(Address node) {
        isReaction = false;
        return receivers.remove(node);
    }
}
