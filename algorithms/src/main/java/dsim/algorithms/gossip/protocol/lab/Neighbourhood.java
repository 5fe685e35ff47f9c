package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Accept;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Gossip;
import dsim.algorithms.gossip.wire.LabMessage.LivenessReply;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.algorithms.gossip.wire.LabMessage.Opinion;
import dsim.algorithms.gossip.wire.LabMessage.Suspicion;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// The neighbours of a [LabPeer], whatever program they run. This class talks to each neighbour in its own [Dialect],
/// finds out who is behind a connection, and notices the links that some published programs make without a request.
final class Neighbourhood {
    private final LabPeer.Config config;
    private final Context<LabMessage, Liveness.Timer> context;
    private final Outbox outbox;
    private final Irregularities irregularities;
    private final Consumer<Address> onNewLink;

    private final Map<Address, Neighbour> neighbours = new LinkedHashMap<>();

    /// The neighbours of which only a connection is known, and no address. They leave when that connection ends.
    private final Set<Address> anonymous = new HashSet<>();

    /// The peers that have introduced themselves, by their connections.
    private final Map<Address, Address> introduced = new HashMap<>();

    Neighbourhood(
            LabPeer.Config config,
            Context<LabMessage, Liveness.Timer> context,
            Outbox outbox,
            Irregularities irregularities,
            Consumer<Address> onNewLink) {
        this.config = config;
        this.context = context;
        this.outbox = outbox;
        this.irregularities = irregularities;
        this.onNewLink = onNewLink;
    }

    ImmutableList<Neighbour> all() {
        return ImmutableList.copyOf(neighbours.values());
    }

    int size() {
        return neighbours.size();
    }

    private Optional<Neighbour> find(Address peer) {
        return Optional.ofNullable(neighbours.get(peer));
    }

    void add(Address peer, Dialect dialect) {
        Neighbour known =
                neighbours.putIfAbsent(peer, new Neighbour(peer, dialect, config, context, outbox, irregularities));
        if (known == null) {
            onNewLink.accept(peer);
        } else {
            known.speaks(dialect);
        }
    }

    void remove(Address peer) {
        neighbours.remove(peer);
        anonymous.remove(peer);
    }

    /// A peer that listens on all interfaces is listed with one of them.
    boolean isSelf(Address peer) {
        Address self = context.self();
        return peer.equals(self) || (self.host().equals(LabMessage.UNKNOWN_HOST) && peer.port() == self.port());
    }

    /// Accepts a request for a link. A program that keeps its connection expects no answer.
    void accept(Address from, Connect connect) {
        Address peer = connect.reachablePeer(from);
        Dialect dialect = connect.form().dialect();
        if (dialect.has(Habit.KEEPS_CONNECTIONS)) {
            introduced.put(from, peer);
            outbox.onGreeting(from);
        } else {
            context.send(from, new Accept(connect.form().reply()));
        }
        if (!isSelf(peer)) {
            add(peer, dialect);
        }
    }

    /// Returns the peer that has sent a message. In a dialect without requests for links, the message makes that peer a
    /// neighbour.
    Address admitSender(Address connection, Gossip gossip) {
        Address sender = introduced.getOrDefault(connection, connection);
        Dialect dialect = gossip.form().dialect();
        if (dialect.has(Habit.KEEPS_CONNECTIONS) && !dialect.texts().has(Connect.class)) {
            if (!neighbours.containsKey(sender)) {
                anonymous.add(sender);
            }
            add(sender, dialect);
        }
        return sender;
    }

    /// The name of a sender in the log. The port of a passing connection says nothing, so it is left out.
    String nameOf(Address sender) {
        return neighbours.containsKey(sender) ? sender.toString() : sender.host();
    }

    /// Sends a message to all neighbours but its sender. Neighbours of one dialect get the same object, so that the
    /// simulator computes its size and its fingerprint only once.
    void forward(Address from, Gossip gossip) {
        Map<Dialect, Gossip> copies = new EnumMap<>(Dialect.class);
        Function<Dialect, Gossip> copy =
                dialect -> new Gossip(new Form(dialect, ""), gossip.text(), gossip.peer(), gossip.number());
        neighbours.forEach((peer, neighbour) -> {
            if (!peer.equals(from)) {
                outbox.send(peer, copies.computeIfAbsent(neighbour.dialect(), copy));
            }
        });
    }

    /// Replies to a liveness request, over the connection on which its sender expects the reply.
    void reply(Address from, LivenessRequest request) {
        Dialect dialect = request.form().dialect();
        Address peer = request.reachablePeer(from);
        LivenessReply reply = new LivenessReply(
                request.form().reply(), request.time(), request.peer().host(), context.self());
        if (dialect.has(Habit.REPLIES_APART)) {
            outbox.send(peer, reply);
            context.close(from);
            add(peer, dialect); // such peers send no request for a link
        } else {
            context.send(from, reply);
        }
    }

    void onConnected(Address peer) {
        find(peer).ifPresent(Neighbour::onConnected);
    }

    void onReply(Address from, LivenessReply reply) {
        Address peer = neighbours.containsKey(from) ? from : reply.reachablePeer(from);
        find(peer).ifPresent(Neighbour::onReply);
        outbox.finish(peer);
    }

    /// Answers a program that asks for a second opinion before it reports a peer as dead.
    void giveOpinion(Address from, Suspicion suspicion) {
        boolean isAlive = find(suspicion.peer()).filter(Neighbour::seemsAlive).isPresent();
        context.send(from, new Opinion(suspicion.form(), suspicion.peer(), isAlive, context.self()));
    }

    void onDisconnect(Address node, boolean wasReachable) {
        introduced.remove(node);
        if (anonymous.contains(node)) {
            remove(node);
        } else {
            find(node).ifPresent(neighbour -> neighbour.onDisconnect(wasReachable));
        }
    }
}
