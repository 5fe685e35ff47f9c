package dsim.algorithms.torrent.protocol;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.actor.Storage;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.PieceStored;
import dsim.algorithms.torrent.protocol.StorageMessage.ReadBlock;
import dsim.algorithms.torrent.protocol.StorageMessage.WriteBlock;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/// Distribution of a file by a server, which answers every request in the order of arrival. All other nodes are its
/// clients.
public final class FileTransfer implements Actor<TorrentMessage, FileTransfer.Timer> {

    public enum Timer {
        /// The server runs in another process, which may have been started meanwhile.
        CALL_AGAIN
    }

    public record Config(
            SimulatedContent content,

            @Param(
                    value = "the node that has the file; all others are its clients",
                    byDefault = "server",
                    shared = true)
            Address server,

            @Param(value = "pieces that a client requests ahead", byDefault = "2", min = "1", max = "1000")
            int pipeline) {}

    private static final Duration CALL_AGAIN_AFTER = Duration.ofSeconds(2);

    private final Config config;
    private final Torrent torrent;
    private final HostContext<TorrentMessage, Timer> context;

    /// The clients for which the storage reads a block, in the order of its answers.
    private final Queue<Address> waiting = new ArrayDeque<>();

    private int requested;
    private int received;
    private int stored;

    public FileTransfer(GroupContext<Config> group, Context<TorrentMessage, Timer> context) {
        this.config = group.config();
        this.torrent = config.content().torrent();
        this.context = HostContext.of(context);
    }

    @Override
    public void onStart() {
        boolean isServer = context.self().equals(config.server());
        context.emit(isServer ? new Joined(torrent.pieces(), 0, false) : new Joined(0, torrent.pieces(), true));
        if (!isServer) {
            fillPipeline();
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (context.adaptsToOtherProcesses() && peer.equals(config.server()) && received < requested) {
            requested = received;
            context.setTimer(Timer.CALL_AGAIN, CALL_AGAIN_AFTER);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        fillPipeline();
    }

    private void fillPipeline() {
        for (int i = 0; i < config.pipeline(); i++) {
            requestNext();
        }
    }

    private void requestNext() {
        if (requested < torrent.pieces()) {
            context.send(config.server(), new Request(requested, 0, torrent.lengthOf(requested)));
            requested++;
        }
    }

    /// On real sockets, a message may name any range of bytes.
    private boolean isWholePiece(int piece, int begin, int length) {
        return piece < torrent.pieces() && begin == 0 && length == torrent.lengthOf(piece);
    }

    @Override
    public void onMessage(Address from, TorrentMessage message) {
        if (message instanceof Request request && isWholePiece(request.piece(), request.begin(), request.length())) {
            waiting.add(from);
            context.send(Storage.ADDRESS, new ReadBlock(request.piece(), request.begin(), request.length()));
        } else if (message instanceof BlockRead read) {
            context.send(waiting.remove(), new Piece(read.piece(), read.begin(), read.block()));
        } else if (message instanceof Piece piece
                && isWholePiece(piece.piece(), piece.begin(), piece.block().length())) {
            context.send(Storage.ADDRESS, new WriteBlock(piece.piece(), piece.begin(), piece.block()));
            received++;
            requestNext();
        } else if (message instanceof PieceStored piece) {
            context.emit(new PieceCompleted(piece.piece()));
            stored++;
            if (stored == torrent.pieces()) {
                context.emit(new Completed());
            }
        }
    }
}
