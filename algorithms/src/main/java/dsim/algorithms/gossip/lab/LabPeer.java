package dsim.algorithms.gossip.lab;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.gossip.lab.Dialect.Habit;
import dsim.algorithms.gossip.lab.LabMessage.Accept;
import dsim.algorithms.gossip.lab.LabMessage.Connect;
import dsim.algorithms.gossip.lab.LabMessage.DeadNode;
import dsim.algorithms.gossip.lab.LabMessage.Form;
import dsim.algorithms.gossip.lab.LabMessage.Gossip;
import dsim.algorithms.gossip.lab.LabMessage.LivenessReply;
import dsim.algorithms.gossip.lab.LabMessage.LivenessRequest;
import dsim.algorithms.gossip.lab.LabMessage.NewLink;
import dsim.algorithms.gossip.lab.LabMessage.Opinion;
import dsim.algorithms.gossip.lab.LabMessage.PeerList;
import dsim.algorithms.gossip.lab.LabMessage.Register;
import dsim.algorithms.gossip.lab.LabMessage.Say;
import dsim.algorithms.gossip.lab.LabMessage.Suspicion;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Bootstrap;
import dsim.algorithms.gossip.protocol.FailureDetection;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipWorkload;
import dsim.algorithms.gossip.protocol.KnownPeers;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.algorithms.gossip.protocol.RumourId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A peer of the assignment. It registers with more than half of the seeds, merges their lists, connects to other peers, originates
 * messages, forwards each message once, and reports neighbours that leave several liveness requests unanswered.
 *
 * <p>Source: the assignment on gossip networks as published programs solve it. It speaks the configured {@link Dialect}, and answers
 * other peers in theirs.
 *
 * <p>Departures, so that it can join programs that depart from the handout: a peer that does not answer a request for a link is a
 * neighbour if it accepts connections, and so is one that has never answered a liveness request.
 */
public final class LabPeer implements Actor<LabMessage, LabPeer.Timer> {

    public record Config(
            Bootstrap bootstrap,

            @Param(value = "dialect of the seeds", byDefault = "handout")
            Dialect dialect,

            Attachment attachment,
            GossipWorkload workload,
            FailureDetection detection) {}

    public enum Timer implements Liveness.Timer {
        /** A seed has not answered in time. */
        SEED_TIMEOUT,
        /** A peer has not answered a request for a link in time. */
        CONNECT_TIMEOUT,
        NEXT_MESSAGE,
        LIVENESS_CHECK,
        /** Count the neighbours that have not answered. */
        LIVENESS_TIMEOUT;

        @Override
        public boolean countsMisses() {
            return this == LIVENESS_TIMEOUT;
        }
    }

    /** The maximum length of the message list; the oldest entries are removed first. */
    private static final int MESSAGE_LIST_MAX = 100_000;

    private static final class Neighbour {
        private Dialect dialect;

        /** Whether only its connection is known, not its address. */
        private final boolean isAnonymous;

        private boolean isAwaited;
        private boolean isUnreachable;
        private boolean hasAnswered;
        private int misses;

        private Neighbour(Dialect dialect, boolean isAnonymous) {
            this.dialect = dialect;
            this.isAnonymous = isAnonymous;
        }
    }

    private final Config config;
    private final Context<LabMessage, Timer> context;
    private final Outbox outbox;
    private final Irregularities irregularities;
    private final Form form;

    /** All seeds, in the order in which they are asked. */
    private final ImmutableList<Address> order;

    /** The seeds that have not answered yet. */
    private final Set<Address> asked = new LinkedHashSet<>();

    /** The seeds that have refused a connection. */
    private final Set<Address> unreachable = new HashSet<>();

    /** The seeds that list this peer. */
    private final Set<Address> seeds = new LinkedHashSet<>();

    /** The union of their lists, without the peers that were tried. */
    private final KnownPeers known = new KnownPeers();

    /** Peers with an open request for a link. */
    private final Set<Address> requested = new LinkedHashSet<>();

    private final Map<Address, Neighbour> neighbours = new LinkedHashMap<>();

    /** The peers that have introduced themselves, by their connections. */
    private final Map<Address, Address> introduced = new HashMap<>();

    private final Set<String> messageList = new LinkedHashSet<>();
    private int requests;
    private boolean isRegistered;
    private boolean hasJoined;
    private int wanted;
    private int originated;

    public LabPeer(GroupContext<Config> group, Context<LabMessage, Timer> context) {
        this.config = group.config();
        this.context = context;
        this.outbox = new Outbox(context);
        this.irregularities = new Irregularities(context);
        this.form = new Form(config.dialect(), "");
        this.order = context.random("seeds").shuffled(config.bootstrap().seeds());
    }

    @Override
    public void onStart() {
        register();
    }

    @Override
    public void onMessage(Address from, LabMessage message) {
        irregularities.check(from, message);
        if (message instanceof Gossip gossip) {
            onGossip(introduced.getOrDefault(from, from), gossip);
        } else if (message instanceof LivenessRequest request) {
            onLivenessRequest(from, request);
        } else if (message instanceof LivenessReply reply) {
            onAlive(neighbours.containsKey(from) ? from : reply.reachablePeer(from));
        } else if (message instanceof PeerList list) {
            onPeerList(from, list);
        } else if (message instanceof Connect connect) {
            onConnect(from, connect);
        } else if (message instanceof Accept) {
            onAccept(from);
        } else if (message instanceof Suspicion suspicion) {
            Neighbour suspect = neighbours.get(suspicion.peer());
            boolean isAlive = suspect != null && !suspect.isUnreachable && suspect.misses == 0;
            context.send(from, new Opinion(suspicion.form(), suspicion.peer(), isAlive, context.self()));
        } else if (message instanceof Say) {
            originate();
        }
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case SEED_TIMEOUT -> register();
            case CONNECT_TIMEOUT -> ImmutableList.copyOf(requested).forEach(this::onUnanswered);
            case NEXT_MESSAGE -> onNextMessage();
            case LIVENESS_CHECK -> checkLiveness();
            case LIVENESS_TIMEOUT -> onLivenessTimeout();
        }
    }

    @Override
    public void onDisconnect(Address node, DisconnectReason reason) {
        boolean isReachable = reason == DisconnectReason.CLOSED || reason == DisconnectReason.RESET;
        Neighbour neighbour = neighbours.get(node);
        if (neighbour != null && neighbour.isAnonymous) {
            neighbours.remove(node);
        } else if (neighbour != null) {
            neighbour.isUnreachable = !isReachable || neighbour.dialect.has(Habit.KEEPS_CONNECTIONS);
        }
        if (requested.contains(node)) {
            if (isReachable) {
                onUnanswered(node);
            } else {
                requested.remove(node);
                connectFurther();
            }
        }
        introduced.remove(node);
        context.close(node);
        outbox.onDisconnect(node);
        if (!isReachable && order.contains(node)) {
            onSeedUnreachable(node);
        }
    }

    // ---- registration

    /** Registers with as many seeds as are missing. Seeds that have not answered come last. */
    private void register() {
        if (!asked.isEmpty()) {
            context.emit(new GossipObservation.SeedsUnresponsive(asked.size()));
            asked.clear();
        }
        for (int i = 0;
                i < order.size()
                        && seeds.size() + asked.size() < config.bootstrap().quorum();
                i++) {
            registerWithNext();
        }
        context.setTimer(Timer.SEED_TIMEOUT, config.detection().answerWithin());
    }

    private void registerWithNext() {
        Address seed = order.get(requests++ % order.size());
        if (!seeds.contains(seed) && asked.add(seed)) {
            if (!unreachable.contains(seed)) {
                context.emit(new LabObservation.Registering(seed));
            }
            outbox.finish(seed);
            outbox.send(seed, new Register(form, context.self()));
        }
    }

    private void onSeedUnreachable(Address seed) {
        if (unreachable.add(seed)) {
            context.emit(new LabObservation.SeedUnreachable(seed));
        }
        if (asked.remove(seed) && requests < order.size()) {
            registerWithNext();
        }
    }

    private void onPeerList(Address seed, PeerList list) {
        if (!order.contains(seed)) {
            return;
        }
        outbox.finish(seed);
        asked.remove(seed);
        seeds.add(seed);
        ImmutableList<PeerEntry> others =
                list.peers().stream().filter(peer -> !isSelf(peer.address())).collect(ImmutableList.toImmutableList());
        context.emit(new LabObservation.ListReceived(
                seed, others.stream().map(PeerEntry::address).collect(ImmutableList.toImmutableList())));
        neighbours.keySet().forEach(link -> reportLink(seed));
        if (!isRegistered) {
            known.unite(others);
            isRegistered = seeds.size() >= config.bootstrap().quorum();
            if (isRegistered) {
                context.cancelTimer(Timer.SEED_TIMEOUT);
                wanted = config.attachment().wanted(known.size());
                connect();
            }
        }
    }

    /** A peer that listens on all interfaces is listed with one of them. */
    private boolean isSelf(Address peer) {
        Address self = context.self();
        return peer.equals(self) || self.host().equals(LabMessage.UNKNOWN_HOST) && peer.port() == self.port();
    }

    // ---- links

    /** Requests links until enough are found or no candidates are left. */
    private void connect() {
        int missing = Math.min(Math.max(0, wanted - neighbours.size()), known.size());
        if (missing == 0) {
            onConnected();
            return;
        }
        for (Address peer : known.take(config.attachment().choose(known, missing, context.random("attachment")))) {
            if (config.dialect().texts().has(Connect.class)) {
                requested.add(peer);
                outbox.send(peer, new Connect(form, context.self()));
            } else {
                addNeighbour(peer, config.dialect(), false);
            }
        }
        connectFurther();
    }

    private void connectFurther() {
        if (requested.isEmpty()) {
            context.cancelTimer(Timer.CONNECT_TIMEOUT);
            connect();
        } else {
            context.setTimer(Timer.CONNECT_TIMEOUT, config.detection().answerWithin());
        }
    }

    private void onConnect(Address from, Connect connect) {
        Address peer = connect.reachablePeer(from);
        Dialect dialect = connect.form().dialect();
        if (dialect.has(Habit.KEEPS_CONNECTIONS)) {
            introduced.put(from, peer);
            outbox.onGreeting(from);
        } else {
            context.send(from, new Accept(connect.form().reply()));
        }
        if (!isSelf(peer)) {
            addNeighbour(peer, dialect, false);
        }
    }

    private void onAccept(Address peer) {
        outbox.finish(peer);
        if (requested.remove(peer)) {
            addNeighbour(peer, config.dialect(), false);
            connectFurther();
        }
    }

    /** A peer accepts connections, but does not answer the request for a link. */
    private void onUnanswered(Address peer) {
        if (config.dialect().texts().has(Accept.class)) {
            irregularities.report(peer.toString(), "does not answer requests for a link, and gets messages anyway");
        }
        onAccept(peer);
    }

    private void addNeighbour(Address peer, Dialect dialect, boolean isAnonymous) {
        Neighbour known = neighbours.putIfAbsent(peer, new Neighbour(dialect, isAnonymous));
        if (known != null) {
            known.dialect = dialect;
            return;
        }
        context.emit(new GossipObservation.NeighboursAdded(ImmutableList.of(new PeerId(peer, 0))));
        seeds.forEach(this::reportLink);
    }

    private void reportLink(Address seed) {
        if (config.dialect().texts().has(NewLink.class)) {
            outbox.send(seed, new NewLink(form, context.self()));
        }
    }

    private void onConnected() {
        if (!hasJoined) {
            hasJoined = true;
            context.emit(new GossipObservation.Joined(new PeerId(context.self(), 0), neighbours.size()));
            if (config.workload().messages() > 0) {
                context.setTimer(Timer.NEXT_MESSAGE, config.workload().first());
            }
            config.detection().livenessEvery().ifPresent(every -> context.setTimer(Timer.LIVENESS_CHECK, every));
        }
    }

    // ---- gossip

    private void onNextMessage() {
        originate();
        if (originated < config.workload().messages()) {
            context.setTimer(Timer.NEXT_MESSAGE, config.workload().gossipEvery());
        }
    }

    private void originate() {
        Gossip gossip = config.dialect().texts().gossip(form, time(), context.self(), ++originated);
        remember(gossip.text());
        context.emit(new GossipObservation.Originated(id(gossip)));
        forward(context.self(), gossip);
    }

    private String time() {
        Instant now = context.now();
        return String.format(Locale.ROOT, "%d.%06d", now.getEpochSecond(), now.getNano() / 1000);
    }

    /** The id of a gossip message. All peers compute the same id, since it follows from the text, which they forward unchanged. */
    private static RumourId id(Gossip gossip) {
        long hash = Hashing.sha256()
                .hashString(gossip.text(), StandardCharsets.UTF_8)
                .asLong();
        Gossip plain = Dialect.HANDOUT
                .texts()
                .read(gossip.form(), gossip.text())
                .filter(Gossip.class::isInstance)
                .map(Gossip.class::cast)
                .orElse(gossip);
        return new RumourId(new PeerId(plain.peer(), hash), plain.number());
    }

    private void onGossip(Address from, Gossip gossip) {
        Dialect dialect = gossip.form().dialect();
        if (dialect.has(Habit.KEEPS_CONNECTIONS) && !dialect.texts().has(Connect.class)) {
            addNeighbour(from, dialect, !neighbours.containsKey(from));
        }
        if (remember(gossip.text())) {
            String sender = neighbours.containsKey(from) ? from.toString() : from.host();
            context.emit(new LabObservation.GossipReceived(id(gossip), sender, gossip.text()));
            forward(from, gossip);
        }
    }

    /** Adds a message to the message list; false if the list contains it already. */
    private boolean remember(String text) {
        if (messageList.size() == MESSAGE_LIST_MAX) {
            messageList.remove(messageList.iterator().next());
        }
        return messageList.add(text);
    }

    /** Neighbours of one dialect get the same object, so that the simulator computes its size and its fingerprint only once. */
    private void forward(Address from, Gossip gossip) {
        Map<Dialect, Gossip> copies = new EnumMap<>(Dialect.class);
        Function<Dialect, Gossip> copy =
                dialect -> new Gossip(new Form(dialect, ""), gossip.text(), gossip.peer(), gossip.number());
        neighbours.forEach((peer, neighbour) -> {
            if (!peer.equals(from)) {
                outbox.send(peer, copies.computeIfAbsent(neighbour.dialect, copy));
            }
        });
    }

    // ---- liveness

    private void checkLiveness() {
        String time = time();
        neighbours.forEach((peer, neighbour) -> {
            if (neighbour.isAwaited) {
                outbox.finish(peer);
            }
            neighbour.isAwaited = true;
            neighbour.isUnreachable = false;
            outbox.send(peer, new LivenessRequest(new Form(neighbour.dialect, ""), time, context.self()));
        });
        context.setTimer(Timer.LIVENESS_TIMEOUT, config.detection().countAfter());
        config.detection().livenessEvery().ifPresent(every -> context.setTimer(Timer.LIVENESS_CHECK, every));
    }

    private void onLivenessRequest(Address from, LivenessRequest request) {
        Dialect dialect = request.form().dialect();
        Address peer = request.reachablePeer(from);
        LivenessReply reply = new LivenessReply(
                request.form().reply(), request.time(), request.peer().host(), context.self());
        if (dialect.has(Habit.REPLIES_APART)) {
            outbox.send(peer, reply);
            context.close(from);
            addNeighbour(peer, dialect, false); // such peers send no request for a link
        } else {
            context.send(from, reply);
        }
    }

    private void onAlive(Address peer) {
        Neighbour neighbour = neighbours.get(peer);
        if (neighbour != null) {
            neighbour.isAwaited = false;
            neighbour.hasAnswered = true;
            neighbour.misses = 0;
        }
        outbox.finish(peer);
    }

    private void onLivenessTimeout() {
        for (Map.Entry<Address, Neighbour> entry : ImmutableList.copyOf(neighbours.entrySet())) {
            Neighbour neighbour = entry.getValue();
            if (neighbour.isAwaited) {
                if (!neighbour.hasAnswered) { // the connection of others stays open for a late answer
                    outbox.finish(entry.getKey());
                }
                if (neighbour.isUnreachable || neighbour.hasAnswered) {
                    neighbour.misses++;
                } else {
                    neighbour.misses = 0;
                    irregularities.report(
                            entry.getKey().toString(),
                            "does not answer liveness requests, and is alive as long as it accepts connections");
                }
                if (neighbour.misses == config.detection().misses()) {
                    declareDead(entry.getKey());
                }
            }
        }
    }

    private void declareDead(Address peer) {
        outbox.finish(peer);
        neighbours.remove(peer);
        context.emit(new GossipObservation.DeclaredDead(new PeerId(peer, 0)));
        seeds.forEach(seed -> outbox.send(seed, new DeadNode(form, peer, time(), context.self())));
    }
}
