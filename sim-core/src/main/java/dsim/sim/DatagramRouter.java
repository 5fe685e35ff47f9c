package dsim.sim;

import dsim.actor.Address;
import dsim.network.DeliveryTimes;
import dsim.network.DropReason;
import dsim.network.Network;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent.Kind;

/// Carries datagrams: asks the network when the copies of a message arrive, and delivers them at that time.
final class DatagramRouter implements Router {

    private final Scheduler scheduler;
    private final NodeTable nodes;
    private final Network network;
    private final MessageIds ids;
    private final MessageEncoder encoder;
    private final TraceDispatcher trace;
    private final boolean needsSizes;
    private final DeliveryTimes times = new DeliveryTimes();

    /// A router.
    ///
    /// @param needsSizes whether anything depends on the sizes of messages; if not, they are not computed
    DatagramRouter(
            Scheduler scheduler,
            NodeTable nodes,
            Network network,
            MessageIds ids,
            MessageEncoder encoder,
            TraceDispatcher trace,
            boolean needsSizes) {
        this.scheduler = scheduler;
        this.nodes = nodes;
        this.network = network;
        this.ids = ids;
        this.encoder = encoder;
        this.trace = trace;
        this.needsSizes = needsSizes;
    }

    @Override
    public void send(SimNode from, Address to, Object message) {
        long now = scheduler.now();
        int receiver = nodes.indexOf(to);
        long id = ids.next(from, to, receiver);
        int size = needsSizes ? encoder.size(from, message) : 0;
        trace.emit(Kind.SEND, now, from.address, to, message, id, Math.max(0, size), "");
        if (encoder.isOversize(size)) {
            drop(from.address, to, message, id, Math.max(0, size), DropReason.OVERSIZE);
            return;
        }
        if (receiver < 0) {
            drop(from.address, to, message, id, size, DropReason.NO_SUCH_NODE);
            return;
        }
        network.route(from.index, receiver, now, id, size, times);
        int copies = times.copies();
        if (copies == 0) {
            drop(from.address, to, message, id, size, times.reason());
            return;
        }
        Object payload = encoder.isBypassed() ? message : encoder.encode(from, to, nodes.get(receiver), message);
        scheduler.add(times.first(), EventSlots.Kind.DELIVER, receiver, from.index, payload, id);
        if (copies > 1) {
            trace.emit(Kind.DUPLICATE, now, from.address, to, message, id, size, "");
            scheduler.add(times.second(), EventSlots.Kind.DELIVER, receiver, from.index, payload, ~id);
        }
    }

    /// Delivers a copy of a message. A paused node receives it when it resumes.
    ///
    /// @param source the index of the sender
    /// @param payload the message, or its encoding
    @SuppressWarnings("ReferenceEquality") // MALFORMED is a sentinel
    void deliver(SimNode node, int source, long id, Object payload) {
        Address sender = nodes.address(source);
        if (node.state != SimNode.State.UP) {
            if (node.state == SimNode.State.PAUSED) {
                node.defer(() -> deliver(node, source, id, payload));
            } else {
                drop(sender, node.address, payload, id, 0, DropReason.DOWN);
            }
            return;
        }
        Object message = payload;
        if (payload instanceof MessageEncoder.Encoded encoded) {
            message = encoder.decode(node, sender, encoded);
            if (message == MessageEncoder.MALFORMED) {
                drop(sender, node.address, encoded, id, encoded.size(), DropReason.MALFORMED);
                return;
            }
        }
        trace.emit(Kind.DELIVER, scheduler.now(), node.address, sender, message, id, 0, "");
        node.onMessage(sender, message);
    }

    private void drop(Address from, Address to, Object payload, long id, int size, DropReason reason) {
        trace.emit(
                Kind.DROP, scheduler.now(), from, to, MessageEncoder.messageOf(payload), id, size, reason.toString());
    }

    /// Does nothing: datagrams have no connections.
    @Override
    public void close(SimNode node, Address peer) {}

    @Override
    public void onCrash(SimNode node) {
        encoder.forget(node);
    }
}
