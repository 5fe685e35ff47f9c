package dsim.algorithms.gossip.metrics;

import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.Map;

/** Names the peers. In a live run, messages contain a peer's socket address, while its events have a name such as {@code peer3}. */
final class PeerNames implements TraceSink {

    private final Map<Address, Address> nodes = new HashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Joined joined) {
            nodes.put(joined.self().address(), event.node());
        }
    }

    /** The node of this run that listens at an address, or else that address. */
    Address node(Address inMessage) {
        return nodes.getOrDefault(inMessage, inMessage);
    }

    String of(Address inMessage) {
        Address node = nodes.get(inMessage);
        return node == null ? inMessage.name() : node.host();
    }

    /** The sender of a message that has been delivered. */
    String sender(TraceEvent delivery, Liveness.Signed message) {
        return message.author().map(this::of).orElse(delivery.peer().host());
    }
}
