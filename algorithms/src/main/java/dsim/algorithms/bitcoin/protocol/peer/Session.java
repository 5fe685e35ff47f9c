package dsim.algorithms.bitcoin.protocol.peer;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// The connection of a [BitcoinPeer] with one peer, and what the node knows about that peer.
final class Session {

    final Address peer;
    final boolean isOutgoing;
    private final Context<BitcoinMessage, PeerTimer> context;

    /// The peer's version message, once it has arrived.
    Optional<Version> version = Optional.empty();

    boolean hasSentVersion;
    boolean hasVerack;

    /// Whether the handshake is complete.
    boolean isReady;

    /// Whether the node has sent what looks like an encrypted handshake. It then ignores the peer.
    boolean isEncrypted;

    /// The blocks that the node has requested, and that the peer has not sent yet.
    final Set<Hash256> requested = new LinkedHashSet<>();

    /// Whether the peer's last list of blocks was full, so that the peer may have more.
    boolean hasMore;

    /// The last block of the list with which the node has answered `getblocks`.
    Optional<Hash256> lastListed = Optional.empty();

    Session(Address peer, boolean isOutgoing, Context<BitcoinMessage, PeerTimer> context) {
        this.peer = peer;
        this.isOutgoing = isOutgoing;
        this.context = context;
    }

    boolean offers(long service) {
        return version.map(said -> said.offers(service)).orElse(false);
    }

    void send(BitcoinMessage message) {
        context.send(peer, message);
    }
}
