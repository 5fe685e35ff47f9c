package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Accept;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import java.util.LinkedHashSet;
import java.util.Set;

/// The open requests of a [LabPeer] for links. Some dialects have no such request, and some published programs never
/// answer it. So a chosen peer becomes a neighbour unless it is unreachable.
final class LinkRequests {
    private final LabPeer.Config config;
    private final Context<LabMessage, Liveness.Timer> context;
    private final Outbox outbox;
    private final Irregularities irregularities;
    private final Neighbourhood neighbours;
    private final Runnable onAllSettled;

    private final Set<Address> open = new LinkedHashSet<>();

    LinkRequests(
            LabPeer.Config config,
            Context<LabMessage, Liveness.Timer> context,
            Outbox outbox,
            Irregularities irregularities,
            Neighbourhood neighbours,
            Runnable onAllSettled) {
        this.config = config;
        this.context = context;
        this.outbox = outbox;
        this.irregularities = irregularities;
        this.neighbours = neighbours;
        this.onAllSettled = onAllSettled;
    }

    void request(Iterable<Address> peers) {
        for (Address peer : peers) {
            if (config.dialect().texts().has(Connect.class)) {
                open.add(peer);
                outbox.send(peer, new Connect(new Form(config.dialect(), ""), context.self()));
            } else {
                neighbours.add(peer, config.dialect());
            }
        }
        awaitTheRest();
    }

    void onAccept(Address peer) {
        outbox.finish(peer);
        if (open.remove(peer)) {
            neighbours.add(peer, config.dialect());
            awaitTheRest();
        }
    }

    void onTimeout() {
        ImmutableList.copyOf(open).forEach(this::onUnanswered);
    }

    void onDisconnect(Address peer, boolean wasReachable) {
        if (wasReachable && open.contains(peer)) {
            onUnanswered(peer);
        } else if (open.remove(peer)) {
            awaitTheRest();
        }
    }

    /// A peer accepts connections, but does not answer the request for a link.
    private void onUnanswered(Address peer) {
        if (config.dialect().texts().has(Accept.class)) {
            irregularities.report(peer.toString(), "does not answer requests for a link, and gets messages anyway");
        }
        onAccept(peer);
    }

    private void awaitTheRest() {
        if (open.isEmpty()) {
            context.cancelTimer(LabPeer.Timer.CONNECT_TIMEOUT);
            onAllSettled.run();
        } else {
            context.setTimer(LabPeer.Timer.CONNECT_TIMEOUT, config.detection().answerWithin());
        }
    }
}
