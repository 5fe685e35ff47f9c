package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.torrent.protocol.PeerMessage.Handshake;
import dsim.algorithms.torrent.protocol.PeerMessage.KeepAlive;
import dsim.random.Rng;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The connections of a [SwarmPeer]: whom it calls, whose handshake it accepts, and whom it avoids or bans.
final class PeerConnections {

    /// Client "DS", version 0.1.
    private static final String ID_PREFIX = "-DS0010-";

    private static final int ID_LENGTH = 20;

    /// A peer that has closed a connection is dialed again after this time.
    private static final Duration REDIAL_AFTER = Duration.ofSeconds(10);

    /// A useless address is dialed again after this time. Examples are this peer's own address and, for a seed, the
    /// address of another seed.
    private static final Duration AVOID_FOR = Duration.ofMinutes(10);

    /// A connection on which neither side wants anything gives way to another listed peer after this time.
    private static final Duration REPLACE_AFTER = Duration.ofSeconds(10);

    /// Some clients close a connection that is silent for 2 minutes.
    private static final Duration KEEP_ALIVE_AFTER = Duration.ofSeconds(90);

    private final int connectionsMax;
    private final Torrent torrent;
    private final HostContext<TorrentMessage, SwarmPeer.Timer> context;
    private final Consumer<PeerConnection> onLost;
    private final ListedPeers listed = new ListedPeers();
    private final Map<Address, PeerConnection> connections = new LinkedHashMap<>();

    /// Until when an address is not dialed, by uptime.
    private final Map<Address, Duration> avoided = new HashMap<>();

    /// The hosts that have sent wrong data.
    private final Set<String> banned = new HashSet<>();

    private ByteString peerId = ByteString.empty();

    /// Begins without connections.
    ///
    /// @param onLost is called when a single connection has ended after its handshake
    PeerConnections(
            int connectionsMax,
            Torrent torrent,
            Context<TorrentMessage, SwarmPeer.Timer> context,
            Consumer<PeerConnection> onLost) {
        this.connectionsMax = connectionsMax;
        this.torrent = torrent;
        this.context = HostContext.of(context);
        this.onLost = onLost;
    }

    /// Draws the id by which this peer introduces itself.
    void drawPeerId() {
        // Every process has the same seed, but its neighbours may still hold a connection with the id of an earlier
        // process.
        Rng random = context.random(context.adaptsToOtherProcesses() ? "peer id " + context.processBase() : "peer id");
        StringBuilder id = new StringBuilder(ID_PREFIX);
        while (id.length() < ID_LENGTH) {
            id.append((char) ('a' + random.below(26)));
        }
        peerId = ByteString.of(id.toString().getBytes(StandardCharsets.US_ASCII));
    }

    ByteString peerId() {
        return peerId;
    }

    /// All connections, oldest first, including the connections that still wait for a handshake.
    Collection<PeerConnection> all() {
        return connections.values();
    }

    @Nullable
    PeerConnection with(Address peer) {
        return connections.get(peer);
    }

    void send(PeerConnection to, PeerMessage message) {
        to.lastSentAt = context.uptime();
        context.send(to.peer, message);
    }

    /// Sends a keep-alive message if a connection has been silent for too long.
    void keepAlive(PeerConnection connection) {
        if (connection.isOpen() && context.uptime().minus(connection.lastSentAt).compareTo(KEEP_ALIVE_AFTER) >= 0) {
            send(connection, new KeepAlive());
        }
    }

    /// Notes that a peer has sent a block, and so is worth keeping and calling again.
    void onBlock(PeerConnection from) {
        from.lastBlockAt = context.uptime();
        listed.onData(from.peer, from.lastBlockAt);
    }

    // ---- calling peers

    /// Calls a peer, if there is room and the peer is neither connected, avoided nor banned.
    void dial(Address peer) {
        if (hasRoomToDial() && mayDial(peer)) {
            listed.onCalled(peer, context.uptime());
            connections.put(peer, new PeerConnection(peer, true, torrent.pieces(), context.uptime()));
            context.send(peer, new Handshake(torrent.infoHash(), peerId));
        }
    }

    /// Keeps the peers that a tracker has listed, to call them later.
    void addListed(List<Address> peers) {
        listed.addAll(peers);
    }

    void dialListed() {
        candidates().forEach(this::dial);
    }

    /// Calls listed peers. If there is no room, they replace the peers that send no handshake or have nothing to
    /// exchange.
    void replaceUseless() {
        for (Address candidate : candidates()) {
            if (!hasRoomToDial()) {
                connections.values().stream()
                        .filter(this::isUseless)
                        .findFirst()
                        .ifPresent(useless -> disconnect(useless.peer));
            }
            dial(candidate);
        }
    }

    /// The listed peers that may be called now.
    private List<Address> candidates() {
        return listed.due(context.uptime()).stream().filter(this::mayDial).toList();
    }

    private boolean isUseless(PeerConnection connection) {
        return !connection.amInterested
                && !connection.isInterested
                && context.uptime().minus(connection.lastBlockAt).compareTo(REPLACE_AFTER) >= 0;
    }

    /// Whether this peer may open another connection. Half of the connections are reserved for peers that call.
    private boolean hasRoomToDial() {
        return connections.size() < (connectionsMax + 1) / 2;
    }

    private boolean mayDial(Address peer) {
        Duration now = context.uptime();
        return !banned.contains(peer.host())
                && avoided.getOrDefault(peer, now).compareTo(now) <= 0
                && !connections.containsKey(peer);
    }

    // ---- handshakes

    /// Returns the connection that a handshake opens. If the handshake is refused, this closes the connection.
    Optional<PeerConnection> accept(Address from, Handshake handshake) {
        PeerConnection connection = connections.get(from);
        boolean isRefused = banned.contains(from.host())
                || (connection == null ? connections.size() >= connectionsMax : connection.isOpen());
        if (isRefused || !handshake.infoHash().equals(torrent.infoHash())) {
            disconnect(from);
            return Optional.empty();
        }
        if (connection == null) {
            connection = new PeerConnection(from, false, torrent.pieces(), context.uptime());
            connections.put(from, connection);
            context.send(from, new Handshake(torrent.infoHash(), peerId));
        }
        if (handshake.peerId().equals(peerId) || isDuplicate(connection, handshake.peerId())) {
            avoid(connection, AVOID_FOR);
            disconnect(from);
            return Optional.empty();
        }
        connection.open(handshake.peerId(), context.uptime());
        return Optional.of(connection);
    }

    /// Whether there is another connection with the same peer. If both sides have dialed at the same time, they keep
    /// the connection that the smaller peer id has opened.
    private boolean isDuplicate(PeerConnection connection, ByteString id) {
        Optional<PeerConnection> other =
                connections.values().stream().filter(each -> each.isWith(id)).findFirst();
        if (other.isPresent()
                && connection.hasCrossed(other.get())
                && peerId.toHex().compareTo(id.toHex()) < 0) {
            disconnect(other.get().peer);
            return false;
        }
        return other.isPresent();
    }

    // ---- ending connections

    void disconnect(Address peer) {
        context.close(peer);
        forget(peer);
    }

    /// Ends a connection that can be of no use, such as a connection between two seeds.
    void disconnectAndAvoid(PeerConnection connection) {
        avoid(connection, AVOID_FOR);
        disconnect(connection.peer);
    }

    /// Ends all connections with a host, and refuses that host from now on.
    void ban(String host) {
        banned.add(host);
        ImmutableList.copyOf(connections.keySet()).stream()
                .filter(peer -> peer.host().equals(host))
                .forEach(peer -> disconnect(peer));
    }

    void closeAll() {
        connections.keySet().forEach(context::close);
        connections.clear();
    }

    void onClosedByPeer(PeerConnection connection) {
        avoid(connection, REDIAL_AFTER);
        forget(connection.peer);
    }

    /// Forgets the addresses that need no longer be avoided.
    void pruneAvoided() {
        avoided.values().removeIf(until -> until.compareTo(context.uptime()) <= 0);
    }

    private void avoid(PeerConnection connection, Duration time) {
        if (connection.isDialed) {
            avoided.put(connection.peer, context.uptime().plus(time));
        }
    }

    private void forget(Address peer) {
        PeerConnection gone = connections.remove(peer);
        if (gone != null && gone.isOpen()) {
            onLost.accept(gone);
        }
    }
}
