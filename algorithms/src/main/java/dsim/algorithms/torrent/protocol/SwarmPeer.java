package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.actor.Storage;
import dsim.algorithms.torrent.protocol.PeerMessage.Bitfield;
import dsim.algorithms.torrent.protocol.PeerMessage.Cancel;
import dsim.algorithms.torrent.protocol.PeerMessage.Choke;
import dsim.algorithms.torrent.protocol.PeerMessage.Handshake;
import dsim.algorithms.torrent.protocol.PeerMessage.Have;
import dsim.algorithms.torrent.protocol.PeerMessage.Interested;
import dsim.algorithms.torrent.protocol.PeerMessage.KeepAlive;
import dsim.algorithms.torrent.protocol.PeerMessage.NotInterested;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import dsim.algorithms.torrent.protocol.PeerMessage.Unchoke;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.Open;
import dsim.algorithms.torrent.protocol.StorageMessage.Opened;
import dsim.algorithms.torrent.protocol.StorageMessage.PieceStored;
import dsim.algorithms.torrent.protocol.StorageMessage.ReadBlock;
import dsim.algorithms.torrent.protocol.StorageMessage.WriteBlock;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A peer of BitTorrent: downloads a torrent from other peers and uploads to them, in exchange for what they send.
///
/// The peer asks a tracker for other peers, and tells each of them which pieces it has. It is interested in the peers
/// that have a piece that it lacks, and requests blocks once they unchoke it. It announces each new piece. At regular
/// intervals, it unchokes the peers that send the most. [PeerConnections] opens and ends the connections, and
/// [UploadQueue] sends the requested blocks.
///
/// Source: BEP 3, and B. Cohen, _Incentives Build Robustness in BitTorrent_, 2003, for choking and piece selection.
/// Departures: a free slot is given to the next interested peer at once, not at the next choice. Assumptions: the
/// messages of a connection arrive in order; the tracker is reachable sooner or later. Known limits: no encryption, no
/// extensions.
///
/// There are three more departures:
///
/// - A simulated peer announces a new piece only to neighbours that lack it. With `have-to: all`, and in live commands,
///   it announces the piece to all neighbours, as BEP 3 says.
/// - A seeder serves the peers that have received the least from it. The original rule prefers the fastest downloaders,
///   which lets a few peers occupy the seeder even if they upload nothing (Legout, Urvoy-Keller and Michiardi, _Rarest
///   First and Choke Algorithms Are Enough_, 2006).
/// - A peer first asks a seeder for pieces that no other neighbour has, so that the seeder sends fewer copies.
///
/// When a live run ends after Ctrl-C or `--for`, the peer tells its trackers `stopped`. A dead tracker delays the exit
/// by two seconds at most. The peer declines an encrypted handshake, after which clients such as aria2 call again
/// without encryption.
///
/// A download accepts padding files (BEP 47), but does not store them.
public final class SwarmPeer implements Actor<TorrentMessage, SwarmPeer.Timer> {

    public enum Timer {
        JOIN,
        ANNOUNCE,
        RECHOKE,
        UPLOAD,
        LEAVE,
        /// A live run ends.
        STOP
    }

    private final PeerConfig config;
    private final Torrent torrent;
    private final HostContext<TorrentMessage, Timer> context;
    private final Choker choker;
    private final Announcer announcer;
    private final boolean keepsLists;
    private final PeerConnections connections;
    private final UploadQueue uploads;
    private final BlockSources sources = new BlockSources();

    /// The state of the download; null before the peer has joined and after it has left.
    private @Nullable Download download;

    private long downloaded;

    /// Creates a peer, which joins the swarm as soon as its storage is open.
    public SwarmPeer(PeerConfig config, Torrent torrent, Context<TorrentMessage, Timer> context) {
        this(config, torrent, ImmutableList.of(), false, context);
    }

    /// Creates a peer with the trackers of a torrent file. If there are none, the peer uses the tracker of its
    /// configuration.
    ///
    /// @param keepsLists whether it also calls [listed peers][ListedPeers] between the answers of its trackers
    public SwarmPeer(
            PeerConfig config,
            Torrent torrent,
            ImmutableList<TrackerTier> trackers,
            boolean keepsLists,
            Context<TorrentMessage, Timer> context) {
        this.announcer = trackers.isEmpty()
                ? new Announcer.Single(config.tracker(), context)
                : new TieredAnnouncer(trackers, context);
        this.keepsLists = keepsLists;
        this.config = config;
        this.torrent = torrent;
        this.context = HostContext.of(context);
        this.choker = new Choker(config.slots(), context.random("optimistic unchoke"));
        this.connections = new PeerConnections(config.connections(), torrent, context, this::onLost);
        this.uploads = new UploadQueue(config, torrent, connections, context);
    }

    @Override
    public void onStart() {
        connections.drawPeerId();
        Duration within = config.joinWithin();
        if (within.isZero()) {
            context.send(Storage.ADDRESS, new Open());
        } else {
            context.setTimer(Timer.JOIN, context.random("join").between(Duration.ZERO, within));
        }
    }

    @Override
    public void onMessage(Address from, TorrentMessage message) {
        switch (message) {
            case Opened stored -> join(PieceSet.ofBits(torrent.pieces(), stored.bits()));
            case TorrentMessage _ when download == null -> context.close(from);
            case TorrentMessage.UnsupportedHandshake _ -> context.close(from);
            case BlockRead block -> uploads.onRead(block);
            case PieceStored stored -> onStored(stored);
            case TrackerMessage answer -> onListed(announcer.onAnswer(from, answer));
            case Handshake handshake -> connections.accept(from, handshake).ifPresent(this::onConnected);
            case PeerMessage peerMessage -> {
                PeerConnection connection = connections.with(from);
                if (connection == null || !connection.isOpen()) {
                    context.close(from);
                } else {
                    onPeerMessage(connection, peerMessage);
                }
            }
            case Open _, ReadBlock _, WriteBlock _ -> {} // only the storage handles these
        }
    }

    private void onPeerMessage(PeerConnection from, PeerMessage message) {
        switch (message) {
            case Have have -> onHave(from, have.piece());
            case Piece piece -> onPiece(from, piece);
            case Request request -> onRequest(from, request);
            case Bitfield bitfield -> onBitfield(from, bitfield);
            case Choke _ -> {
                from.isChoking = true;
                release(from);
            }
            case Unchoke _ -> {
                from.isChoking = false;
                request(from);
            }
            case Interested _, NotInterested _ -> {
                from.isInterested = message instanceof Interested;
                fillFreeSlots();
            }
            case Cancel cancel -> uploads.cancel(from, new Request(cancel.piece(), cancel.begin(), cancel.length()));
            case Handshake _, KeepAlive _ -> {} // they only open the connection, and keep it open
        }
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case JOIN -> context.send(Storage.ADDRESS, new Open());
            case ANNOUNCE -> announce(Event.NONE);
            case RECHOKE -> rechoke();
            case UPLOAD -> uploads.uploadNext();
            case LEAVE -> leave();
            case STOP -> stop();
        }
    }

    // ---- joining the swarm

    private void join(PieceSet stored) {
        download = new Download(torrent, config, stored, context.random("piece"));
        context.emit(
                new TransferObservation.Joined(stored.size(), torrent.pieces() - stored.size(), config.freeRider()));
        announce(Event.STARTED);
        if (keepsLists || context.hasOtherProcesses()) { // only then does the tracker outlive this run
            context.setFinalTimer(Timer.STOP);
        }
        context.setTimer(Timer.RECHOKE, config.rechokeEvery());
        if (stored.isFull()) {
            config.stay().ifPresent(time -> context.setTimer(Timer.LEAVE, time));
        }
    }

    /// Calls the peers that a tracker has listed.
    private void onListed(List<Address> peers) {
        if (keepsLists) {
            connections.addListed(peers);
        }
        dialListedIfIncomplete();
        peers.forEach(connections::dial);
    }

    /// After the handshake, tells the other peer which pieces this peer has.
    private void onConnected(PeerConnection connection) {
        choker.add(connection);
        if (download().pieces().size() > 0) {
            connections.send(connection, new Bitfield(download().pieces().toBits()));
        }
    }

    // ---- downloading

    private void onBitfield(PeerConnection from, Bitfield bitfield) {
        PieceSet pieces;
        try {
            pieces = PieceSet.ofBits(torrent.pieces(), bitfield.bits());
        } catch (IllegalArgumentException _) {
            connections.disconnect(from.peer);
            return;
        }
        download().unavailable(from.pieces);
        from.pieces = pieces;
        from.needed = 0;
        for (int piece = 0; piece < torrent.pieces(); piece++) {
            if (pieces.contains(piece)) {
                download().available(piece);
                from.needed += download().pieces().contains(piece) ? 0 : 1;
            }
        }
        onPiecesChanged(from);
    }

    private void onHave(PeerConnection from, int piece) {
        if (piece < 0 || piece >= torrent.pieces()) {
            connections.disconnect(from.peer);
        } else if (from.pieces.add(piece)) {
            download().available(piece);
            from.needed += download().pieces().contains(piece) ? 0 : 1;
            onPiecesChanged(from);
        }
    }

    private void onPiecesChanged(PeerConnection peer) {
        if (download().isComplete() && peer.pieces.isFull()) {
            connections.disconnectAndAvoid(peer);
            return;
        }
        updateInterest(peer);
        request(peer);
    }

    private void updateInterest(PeerConnection peer) {
        if (peer.amInterested != peer.needed > 0) {
            peer.amInterested = !peer.amInterested;
            connections.send(peer, peer.amInterested ? new Interested() : new NotInterested());
        }
    }

    /// Requests blocks from a peer, as many as it may have to answer at a time.
    private void request(PeerConnection from) {
        while (!from.isChoking && from.needed > 0 && from.requested.size() < config.pipeline()) {
            Optional<Request> next = download().next(from);
            if (next.isEmpty()) {
                return;
            }
            from.requested.add(next.get());
            connections.send(from, next.get());
        }
    }

    private void onPiece(PeerConnection from, Piece piece) {
        Request request = Download.requestOf(piece);
        from.requested.remove(request);
        connections.onBlock(from);
        from.countReceived(piece.block().length());
        downloaded += piece.block().length();
        int asked = download().receive(piece);
        if (asked > 0) {
            sources.add(piece.piece(), from.peer.host());
            context.send(Storage.ADDRESS, new WriteBlock(piece.piece(), piece.begin(), piece.block()));
        }
        if (asked > 1) {
            cancel(request);
        }
        request(from);
    }

    /// Withdraws the other requests for a block that has arrived.
    private void cancel(Request request) {
        for (PeerConnection each : connections.all()) {
            if (each.requested.remove(request)) {
                connections.send(each, new Cancel(request.piece(), request.begin(), request.length()));
            }
        }
    }

    /// Announces a new piece. Every peer learns in the end that this one is complete, so that two complete peers part.
    private void onStored(PieceStored stored) {
        download().finish(stored.piece(), stored.isValid());
        sources.finish(stored.piece(), stored.isValid()).forEach(connections::ban);
        if (!stored.isValid()) {
            context.emit(new TransferObservation.PieceCorrupt(stored.piece()));
            connections.all().forEach(this::request);
            return;
        }
        context.emit(new TransferObservation.PieceCompleted(stored.piece()));
        Have have = new Have(stored.piece());
        for (PeerConnection each : connections.all()) {
            boolean hasPiece = each.pieces.contains(stored.piece());
            if (hasPiece) {
                each.needed--;
                updateInterest(each);
            }
            if (each.isOpen() && (!hasPiece || config.haveTo() == PeerConfig.HaveTo.ALL)) {
                connections.send(each, have);
            }
        }
        if (download().isComplete()) {
            complete();
        }
    }

    private void complete() {
        context.emit(new TransferObservation.Completed());
        announce(Event.COMPLETED);
        Bitfield all = new Bitfield(download().pieces().toBits());
        for (PeerConnection each : ImmutableList.copyOf(connections.all())) {
            if (each.pieces.isFull()) {
                connections.disconnectAndAvoid(each);
            } else if (each.isOpen() && config.haveTo() == PeerConfig.HaveTo.LACKING) {
                connections.send(each, all);
            }
        }
        config.stay().ifPresent(time -> context.setTimer(Timer.LEAVE, time));
    }

    // ---- uploading and choking

    private void onRequest(PeerConnection from, Request request) {
        if (!uploads.accepts(request)) {
            connections.disconnect(from.peer);
        } else if (!from.amChoking && download().pieces().contains(request.piece())) {
            uploads.add(from, request);
        }
    }

    /// Tit for tat: gives the upload slots to the peers that the [Choker] chooses, and chokes all others.
    private void rechoke() {
        if (download == null) {
            return;
        }
        context.setTimer(Timer.RECHOKE, config.rechokeEvery());
        Duration now = context.uptime();
        boolean isSeed = download.isComplete();
        if (!isSeed) {
            connections.replaceUseless();
        }
        if (!config.freeRider()) {
            Set<PeerConnection> chosen = choker.rechoke(this::rank, each -> !isSeed && isSnubbing(each, now));
            connections.all().stream()
                    .filter(PeerConnection::isOpen)
                    .forEach(each -> choke(each, !chosen.contains(each)));
        }
        for (PeerConnection each : connections.all()) {
            if (isSnubbing(each, now)) {
                release(each);
            }
            each.beginPeriod();
            connections.keepAlive(each);
        }
    }

    /// Returns the rank by which a peer gets an upload slot. A downloader prefers the peers that send the most, and a
    /// seed prefers the peers that have received the least.
    private long rank(PeerConnection peer) {
        return download != null && download.isComplete() ? -peer.sent() : peer.receivedLately();
    }

    private boolean isSnubbing(PeerConnection peer, Duration now) {
        return config.snubbedAfter()
                .filter(limit -> now.minus(peer.lastBlockAt).compareTo(limit) > 0)
                .isPresent();
    }

    private void choke(PeerConnection peer, boolean isChoked) {
        if (peer.amChoking != isChoked) {
            peer.amChoking = isChoked;
            uploads.cancelAll(peer);
            connections.send(peer, isChoked ? new Choke() : new Unchoke());
        }
    }

    private void fillFreeSlots() {
        if (!config.freeRider()) {
            choker.nextForFreeSlot(this::rank).ifPresent(each -> choke(each, false));
        }
    }

    // ---- lost peers

    @Override
    public void onDisconnect(Address peer, DisconnectReason reason) {
        if (download == null) {
            return;
        }
        PeerConnection connection = connections.with(peer);
        if (connection == null) {
            announcer.onDisconnect(peer);
        } else {
            connections.onClosedByPeer(connection);
            dialListedIfIncomplete();
        }
    }

    /// Hands the requests and the upload slot of a lost peer to other peers.
    private void onLost(PeerConnection gone) {
        choker.remove(gone);
        uploads.cancelAll(gone);
        download().unavailable(gone.pieces);
        release(gone);
        fillFreeSlots();
    }

    /// Requests from other peers the blocks that `from` will not send.
    private void release(PeerConnection from) {
        if (!from.requested.isEmpty()) {
            from.requested.forEach(download()::release);
            from.requested.clear();
            connections.all().stream().filter(each -> each != from).forEach(this::request);
        }
    }

    private void dialListedIfIncomplete() {
        if (!download().isComplete()) {
            connections.dialListed();
        }
    }

    // ---- the tracker, and leaving

    private void announce(Event event) {
        announcer.announce(announcement(event));
        connections.pruneAvoided();
    }

    private Announce announcement(Event event) {
        long left = download == null ? 0 : download.bytesLeft();
        return new Announce(
                torrent.infoHash(),
                connections.peerId(),
                context.self().port(),
                uploads.uploaded(),
                downloaded,
                left,
                event,
                config.connections());
    }

    private void stop() {
        if (download != null) {
            announcer.announceToAll(announcement(Event.STOPPED));
        }
    }

    private void leave() {
        announce(Event.STOPPED);
        context.cancelTimer(Timer.ANNOUNCE);
        context.cancelTimer(Timer.RECHOKE);
        connections.closeAll();
        uploads.clear();
        download = null;
        context.emit(new TransferObservation.Left());
    }

    /// The state of the download, while the peer is in the swarm.
    private Download download() {
        return Objects.requireNonNull(download);
    }
}
