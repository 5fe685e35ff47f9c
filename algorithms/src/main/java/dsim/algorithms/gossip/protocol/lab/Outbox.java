package dsim.algorithms.gossip.protocol.lab;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.Gossip;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/// Sends each message over a connection of its own, as programs need it that read once per connection. A request keeps
/// its connection until [#finish]; later messages to the same node wait. Where peers keep their connections, they begin
/// with a [Connect].
final class Outbox {

    private final Context<LabMessage, ?> context;

    /// The waiting messages, by the node that has an open request.
    private final Map<Address, Queue<LabMessage>> waiting = new HashMap<>();

    /// The peers with a connection that is kept.
    private final Set<Address> greeted = new HashSet<>();

    Outbox(Context<LabMessage, ?> context) {
        this.context = context;
    }

    void send(Address to, LabMessage message) {
        Queue<LabMessage> queue = waiting.get(to);
        Dialect dialect = message.form().dialect();
        if (dialect.has(Habit.KEEPS_CONNECTIONS)) {
            boolean isToPeer = message instanceof Gossip || message instanceof LivenessRequest;
            if (isToPeer && dialect.texts().has(Connect.class) && greeted.add(to)) {
                context.send(to, new Connect(message.form(), context.self()));
            }
            context.send(to, message);
        } else if (queue != null) {
            queue.add(message);
        } else {
            context.send(to, message);
            if (message instanceof Register || message instanceof Connect || message instanceof LivenessRequest) {
                waiting.put(to, new ArrayDeque<>());
            } else {
                context.close(to);
            }
        }
    }

    /// A peer has opened a connection that can be used in both directions.
    void onGreeting(Address peer) {
        greeted.add(peer);
    }

    void onDisconnect(Address node) {
        greeted.remove(node);
        finish(node);
    }

    /// Ends the request to a node: it has answered, or will not.
    void finish(Address node) {
        Queue<LabMessage> queue = waiting.remove(node);
        if (queue != null) {
            context.close(node);
            queue.forEach(message -> send(node, message));
        }
    }
}
