package dsim.algorithms.torrent.protocol;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/// A connection with a peer, and what this side knows about it. Connections begin choked and not interested in both
/// directions.
final class PeerConnection {

    final Address peer;

    /// Whether this side has opened the connection.
    final boolean isDialed;

    private final Duration createdAt;
    private Duration openedAt;

    /// The id of the peer; empty until its handshake has arrived.
    private ByteString peerId = ByteString.empty();

    PieceSet pieces;

    /// The number of the peer's pieces that this side needs.
    int needed;

    boolean amInterested;
    boolean amChoking = true;
    boolean isInterested;
    boolean isChoking = true;

    /// The requests that the peer has not answered.
    final Set<Request> requested = new LinkedHashSet<>();

    /// When the last block arrived, or the connection was opened.
    Duration lastBlockAt;

    Duration lastSentAt;

    private long received;
    private long receivedBefore;
    private long sent;

    PeerConnection(Address peer, boolean isDialed, int pieces, Duration now) {
        this.peer = peer;
        this.isDialed = isDialed;
        this.pieces = new PieceSet(pieces);
        this.createdAt = now;
        this.openedAt = now;
        this.lastBlockAt = now;
        this.lastSentAt = now;
    }

    void open(ByteString peerId, Duration now) {
        this.peerId = peerId;
        openedAt = now;
        lastBlockAt = now;
    }

    boolean isOpen() {
        return peerId.size() > 0;
    }

    boolean isWith(ByteString id) {
        return peerId.equals(id);
    }

    /// Whether the peer has opened another connection while this one was being opened.
    boolean hasCrossed(PeerConnection other) {
        return isDialed && !other.isDialed && other.openedAt.compareTo(createdAt) >= 0;
    }

    void countReceived(int bytes) {
        received += bytes;
    }

    void countSent(int bytes) {
        sent += bytes;
    }

    /// Begins a new period. The download rate is measured over the present period and the one before.
    void beginPeriod() {
        receivedBefore = received;
        received = 0;
    }

    long receivedLately() {
        return received + receivedBefore;
    }

    /// The bytes of all blocks sent to the peer.
    long sent() {
        return sent;
    }
}
