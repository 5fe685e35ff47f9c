package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Pong;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Receiving;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAccepted;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAnnounced;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockIgnored;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.SideBlockStored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A full node: serves the blocks of a real chain, validates and relays new blocks, and emulates a node implementation.
///
/// Two nodes first exchange `version` and `verack`. When a peer announces an unknown block with `inv`, the node asks
/// for the headers, and requests the blocks with `getdata`. It validates each block, and announces a new best block to
/// all its peers. [BlockServer] answers their requests. [Sessions] keeps the connections, and [MisbehaviorResponder]
/// deals with peers that break the rules.
///
/// Source: the observed behavior of four node implementations, see [NodeProfile] and [Misbehavior]; elsewhere the
/// behavior of Bitcoin Core. Departures: there are no transactions outside of blocks.
///
/// Peers may be malicious. The memory that one of them can occupy is limited (connections, blocks, requests, bans), and
/// so is the answer to one request.
///
/// The node does not support encryption (BIP 324), and it answers a request for a compact block with the whole block.
/// It accepts up to 256 connections, keeps up to 2,000 received blocks or 64 MiB, and sends at most 16 MiB in one
/// answer.
public final class BitcoinPeer implements Actor<BitcoinMessage, PeerTimer> {

    private static final Duration BLOCKS_WITHIN = Duration.ofSeconds(60);
    private static final int REQUESTED_MAX = 2 * Headers.LIMIT;

    private final PeerConfig config;
    private final ImmutableList<Address> neighbours;
    private final NodeProfile profile;
    private final Context<BitcoinMessage, PeerTimer> context;
    private final BlockTree tree;
    private final Sessions sessions;
    private final Greetings greetings;
    private final BlockServer server;
    private final MisbehaviorResponder responder;

    BitcoinPeer(
            PeerConfig config,
            KnownChain chain,
            ImmutableList<Address> neighbours,
            Context<BitcoinMessage, PeerTimer> context) {
        this.config = config;
        this.neighbours = neighbours;
        this.profile = config.family();
        this.context = context;
        this.tree = new BlockTree(profile, chain, config.validates());
        this.sessions = new Sessions(context, this::onRequestsLost);
        this.greetings = new Greetings(config, tree, context);
        this.server = new BlockServer(config, tree, sessions);
        this.responder = new MisbehaviorResponder(config, tree, sessions, greetings, context);
    }

    /// Creates the nodes of a group, which share their initial chain.
    ///
    /// @param group the addresses of the group, in order
    public static ActorFactory<BitcoinMessage, PeerTimer> factory(PeerConfig config, ImmutableList<Address> group) {
        KnownChain chain = config.chain();
        return context -> new BitcoinPeer(config, chain, neighbours(config, group, context), context);
    }

    @Override
    public void onStart() {
        neighbours.forEach(this::connect);
    }

    @Override
    public void onMessage(Address from, BitcoinMessage message) {
        Optional<Session> session = sessions.with(from).or(() -> accept(from));
        if (session.isPresent() && !session.get().isEncrypted) {
            onMessage(session.get(), message);
        }
    }

    private void onMessage(Session session, BitcoinMessage message) {
        switch (message) {
            case Version version -> onVersion(session, version);
            case Verack _ -> onVerack(session);
            case InvalidFrame frame -> responder.onInvalidFrame(session, frame);
            case BitcoinMessage _ when !session.isReady -> responder.onMessageBeforeHandshake(session, message);
            case Receiving _ -> onReceiving(session);
            case Ping ping -> session.send(new Pong(ping.nonce()));
            case GetHeaders get -> server.onGetHeaders(session, get);
            case GetBlocks get -> server.onGetBlocks(session, get);
            case GetData get -> server.onGetData(session, get.items());
            case Inv inv -> onInv(session, inv.items());
            case Headers headers -> onHeaders(session, headers.headers());
            case BlockMessage it -> onBlock(session, it.block());
            case Other other -> responder.onOtherMessage(session, other.command());
            case Pong _, NotFound _, Reject _ -> {} // they need no answer
        }
    }

    private void onReceiving(Session session) {
        if (!session.requested.isEmpty()) {
            context.setTimer(new PeerTimer.BlocksTimeout(session.peer), BLOCKS_WITHIN);
        }
    }

    // ---- handshake

    private void onVersion(Session session, Version version) {
        if (session.version.isPresent()) {
            responder.onMisbehavior(session, Misbehavior.SECOND_VERSION, "version", "sent a second version");
        } else if (version.protocol() < profile.oldestProtocol) {
            responder.onMisbehavior(
                    session, Misbehavior.OLD_VERSION, "version", "has protocol version " + version.protocol());
        } else {
            session.version = Optional.of(version);
            greetings.sendVersion(session);
            greetings.sendKnown(session, profile.beforeVerack);
            session.send(new Verack());
            completeHandshake(session);
        }
    }

    private void onVerack(Session session) {
        if (session.version.isEmpty() && !session.isOutgoing) {
            responder.onMisbehavior(session, Misbehavior.VERACK_FIRST, "verack", "sent verack before version");
        } else {
            session.hasVerack = true;
            completeHandshake(session);
        }
    }

    private void completeHandshake(Session session) {
        if (!session.hasVerack || session.version.isEmpty() || session.isReady) {
            return;
        }
        Version version = session.version.get();
        session.isReady = true;
        context.cancelTimer(new PeerTimer.VerackTimeout(session.peer));
        context.emit(new PeerObservation.Connected(
                session.peer, version.userAgent(), version.protocol(), version.services()));
        greetings.sendKnown(session, profile.afterVerack);
        if (version.startHeight() > tree.height()) {
            requestMore(session);
        }
    }

    // ---- fetching, validating and relaying blocks

    private void onInv(Session session, List<InventoryItem> items) {
        List<Hash256> wanted = items.stream()
                .filter(InventoryItem::isBlock)
                .map(InventoryItem::hash)
                .filter(this::isWanted)
                .toList();
        if (wanted.isEmpty()) {
            return;
        } else if (profile.requestsHeadersFirst()) {
            requestMore(session);
        } else {
            session.hasMore = items.size() >= Inv.BLOCKS_LIMIT;
            request(session, wanted);
        }
    }

    /// Asks a peer which blocks follow this node's best chain.
    private void requestMore(Session session) {
        session.send(
                profile.requestsHeadersFirst()
                        ? new GetHeaders(profile.protocol, tree.locator(), Hash256.ZERO)
                        : new GetBlocks(profile.protocol, tree.locator(), Hash256.ZERO));
    }

    private void onHeaders(Session session, List<BlockHeader> headers) {
        List<Hash256> wanted = new ArrayList<>();
        Set<Hash256> said = new LinkedHashSet<>();
        for (BlockHeader header : headers) {
            Hash256 hash = header.hash();
            if (config.validates() && !header.hasProofOfWork()) {
                responder.reject(
                        session,
                        "headers",
                        hash,
                        Hash256.ZERO,
                        new Verdict.Rejected(
                                Misbehavior.PROOF_OF_WORK,
                                "high-hash",
                                "the header " + hash + " has no proof of work"));
                return;
            } else if (!tree.has(header.previous()) && !said.contains(header.previous())) {
                break;
            }
            said.add(hash);
            if (isWanted(hash)) {
                wanted.add(hash);
            }
        }
        session.hasMore = headers.size() >= Headers.LIMIT;
        request(session, wanted);
    }

    /// Whether a block is unknown and not requested yet.
    private boolean isWanted(Hash256 hash) {
        return !tree.has(hash) && !tree.isInvalid(hash) && !sessions.isRequested(hash);
    }

    private void request(Session session, List<Hash256> hashes) {
        if (session.requested.size() + hashes.size() > REQUESTED_MAX) {
            return;
        }
        int type = session.offers(Version.SERVES_WITNESSES) ? InventoryItem.WITNESS_BLOCK : InventoryItem.BLOCK;
        List<InventoryItem> items = new ArrayList<>();
        for (Hash256 hash : hashes) {
            if (session.requested.add(hash)) {
                items.add(new InventoryItem(type, hash));
            }
        }
        if (!items.isEmpty()) {
            session.send(new GetData(ImmutableList.copyOf(items)));
            context.setTimer(new PeerTimer.BlocksTimeout(session.peer), BLOCKS_WITHIN);
        }
    }

    private void onBlock(Session session, Block block) {
        Hash256 hash = block.hash();
        Misbehavior unrequested = profile.unrequested(tree.network());
        if (!session.requested.remove(hash) && unrequested.reactionOf(profile).closes) {
            responder.onMisbehavior(session, unrequested, "block", "sent block " + hash + " without a request");
        } else if (block.hasWitness()
                && !session.offers(Version.SERVES_WITNESSES)
                && Misbehavior.WITNESS_FROM_PLAIN_PEER.reactionOf(profile).closes) {
            responder.onMisbehavior(
                    session,
                    Misbehavior.WITNESS_FROM_PLAIN_PEER,
                    "block",
                    "sent witnesses without offering the service");
        } else {
            validate(session, block, hash);
        }
    }

    private void validate(Session session, Block block, Hash256 hash) {
        Hash256 content = Hash256.ofContent(block.toBytes().toByteArray());
        switch (tree.add(block)) {
            case Verdict.Best best -> {
                context.emit(
                        new BlockAccepted(session.peer, hash, content, tree.height(), best.abandoned(), best.joined()));
                announce(hash);
            }
            case Verdict.SideBranch _ -> {
                context.emit(new SideBlockStored(session.peer, hash, content));
                if (profile.announcesForks()) {
                    announce(hash);
                }
            }
            case Verdict.Ignored _ -> context.emit(new BlockIgnored(session.peer, hash, content));
            case Verdict.Rejected rejected -> {
                responder.reject(session, "block", hash, content, rejected);
                return;
            }
        }
        if (session.requested.isEmpty()) {
            context.cancelTimer(new PeerTimer.BlocksTimeout(session.peer));
            if (session.hasMore) {
                session.hasMore = false;
                requestMore(session);
            }
        }
    }

    /// Announces a block to all peers. For the peer that delivered the block, this confirms that it was accepted.
    private void announce(Hash256 hash) {
        for (Session session : sessions.ready()) {
            context.emit(new BlockAnnounced(session.peer, hash));
            session.send(new Inv(ImmutableList.of(InventoryItem.block(hash))));
        }
    }

    // ---- connections

    private void connect(Address neighbour) {
        greetings.sendVersion(sessions.call(neighbour));
    }

    private Optional<Session> accept(Address caller) {
        Optional<Session> session = sessions.accept(caller);
        if (config.randomBytes()) {
            session.ifPresent(greetings::sendRandomBytes);
        }
        return session;
    }

    @Override
    public void onTimer(PeerTimer wait) {
        switch (wait) {
            case PeerTimer.VerackTimeout timeout -> sessions.disconnect(timeout.peer());
            case PeerTimer.BlocksTimeout timeout -> sessions.disconnect(timeout.peer());
            case PeerTimer.Reconnect again -> connect(again.neighbour());
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        sessions.disconnect(peer);
    }

    /// Asks the other peers for the blocks that a lost peer has not sent.
    private void onRequestsLost() {
        sessions.ready().forEach(this::requestMore);
    }

    /// Returns the peers that this node calls. Random links lead only to earlier nodes, so every node is connected to
    /// the first node, at least indirectly.
    private static ImmutableList<Address> neighbours(
            PeerConfig config, ImmutableList<Address> group, Context<BitcoinMessage, PeerTimer> context) {
        int index = Math.max(0, group.indexOf(context.self()));
        List<Address> earlier = context.random("links").shuffled(group.subList(0, index));
        return ImmutableList.<Address>builder()
                .addAll(config.calls().orElse(ImmutableList.of()))
                .addAll(earlier.subList(0, Math.min(config.links(), index)))
                .build();
    }
}
