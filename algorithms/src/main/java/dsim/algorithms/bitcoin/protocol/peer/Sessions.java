package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The connections of a [BitcoinPeer]: which callers it accepts, and what happens when a connection ends.
final class Sessions {

    private static final Duration VERACK_WITHIN = Duration.ofSeconds(60);
    private static final Duration RECONNECT_AFTER = Duration.ofSeconds(5);
    private static final int SESSIONS_MAX = 256;
    private static final int BANNED_MAX = 1000;

    private final Context<BitcoinMessage, PeerTimer> context;
    /// Is called when a session has ended before its peer has sent all requested blocks.
    private final Runnable onRequestsLost;

    private final Map<Address, Session> sessions = new LinkedHashMap<>();
    private final Set<String> banned = new LinkedHashSet<>();

    Sessions(Context<BitcoinMessage, PeerTimer> context, Runnable onRequestsLost) {
        this.context = context;
        this.onRequestsLost = onRequestsLost;
    }

    Optional<Session> with(Address peer) {
        return Optional.ofNullable(sessions.get(peer));
    }

    /// The sessions in which blocks can be exchanged.
    ImmutableList<Session> ready() {
        return sessions.values().stream()
                .filter(session -> session.isReady && !session.isEncrypted)
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether a block has been requested from any peer.
    boolean isRequested(Hash256 hash) {
        return sessions.values().stream().anyMatch(session -> session.requested.contains(hash));
    }

    /// Begins the session with a peer that this node calls.
    Session call(Address neighbour) {
        Session session = new Session(neighbour, true, context);
        sessions.put(neighbour, session);
        return session;
    }

    /// Begins the session with a caller, or closes the connection if the caller is banned or there is no room.
    Optional<Session> accept(Address caller) {
        if (banned.contains(caller.host()) || sessions.size() >= SESSIONS_MAX) {
            context.close(caller);
            return Optional.empty();
        }
        Session session = new Session(caller, false, context);
        sessions.put(caller, session);
        context.setTimer(new PeerTimer.VerackTimeout(caller), VERACK_WITHIN);
        return Optional.of(session);
    }

    void ban(String host) {
        if (banned.size() < BANNED_MAX) {
            banned.add(host);
        }
    }

    void disconnect(Address peer) {
        with(peer).ifPresent(this::disconnect);
    }

    /// Ends a session. If this node has called the peer, it calls again later.
    void disconnect(Session session) {
        sessions.remove(session.peer);
        context.cancelTimer(new PeerTimer.VerackTimeout(session.peer));
        context.cancelTimer(new PeerTimer.BlocksTimeout(session.peer));
        context.close(session.peer);
        if (session.isOutgoing) {
            context.setTimer(new PeerTimer.Reconnect(session.peer), RECONNECT_AFTER);
        }
        if (!session.requested.isEmpty()) {
            onRequestsLost.run();
        }
    }
}
