package dsim.algorithms.torrent.protocol;

import dsim.actor.Context;
import dsim.actor.Storage;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.ReadBlock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/// The blocks that other peers have requested from a [SwarmPeer]. The queue reads them from the storage and sends them
/// in the order of the requests, as fast as the upload limit allows.
final class UploadQueue {

    /// The number of requests that may wait for an answer. Common clients send up to 500.
    private static final int UPLOADS_MAX = 50_000;

    private static final long NANOS_PER_SECOND_AND_BYTE = 8_000_000_000L;

    /// A block that a peer has requested.
    private record Upload(PeerConnection to, Request request) {}

    private final PeerConfig config;
    private final Torrent torrent;
    private final PeerConnections connections;
    private final Context<TorrentMessage, SwarmPeer.Timer> context;

    /// Requested blocks that the storage has not been asked for, since uploads are limited.
    private final Queue<Upload> waiting = new ArrayDeque<>();

    /// Blocks that the storage reads, in the order of its answers.
    private final Queue<Upload> reading = new ArrayDeque<>();

    /// When the next upload may begin, by uptime.
    private Duration nextUploadAt = Duration.ZERO;

    private long uploaded;

    UploadQueue(
            PeerConfig config,
            Torrent torrent,
            PeerConnections connections,
            Context<TorrentMessage, SwarmPeer.Timer> context) {
        this.config = config;
        this.torrent = torrent;
        this.connections = connections;
        this.context = context;
    }

    /// The bytes of all blocks that have been sent.
    long uploaded() {
        return uploaded;
    }

    /// Whether a request names a valid block of the torrent, and the queue has room for it.
    boolean accepts(Request request) {
        int piece = request.piece();
        boolean isValid = piece >= 0
                && piece < torrent.pieces()
                && request.begin() >= 0
                && request.length() > 0
                && request.length() <= PeerConfig.LONGEST_BLOCK
                && request.begin() <= torrent.lengthOf(piece) - request.length();
        return isValid && waiting.size() + reading.size() < UPLOADS_MAX;
    }

    void add(PeerConnection to, Request request) {
        waiting.add(new Upload(to, request));
        uploadNext();
    }

    /// Begins the uploads that the limit allows.
    void uploadNext() {
        while (!waiting.isEmpty()) {
            Duration now = context.uptime();
            if (nextUploadAt.compareTo(now) > 0) {
                context.setTimer(SwarmPeer.Timer.UPLOAD, nextUploadAt.minus(now));
                return;
            }
            Upload next = waiting.remove();
            Request request = next.request;
            reading.add(next);
            context.send(Storage.ADDRESS, new ReadBlock(request.piece(), request.begin(), request.length()));
            config.uploadLimit()
                    .ifPresent(
                            rate -> nextUploadAt = now.plusNanos(request.length() * NANOS_PER_SECOND_AND_BYTE / rate));
        }
    }

    /// Sends a block that the storage has read, unless its receiver is gone or choked by now.
    void onRead(BlockRead read) {
        Request request = new Request(read.piece(), read.begin(), read.block().length());
        Upload next = reading.peek();
        if (next != null && next.request.equals(request)) {
            reading.remove();
            if (connections.with(next.to.peer) == next.to && !next.to.amChoking) {
                connections.send(next.to, new Piece(read.piece(), read.begin(), read.block()));
                next.to.countSent(read.block().length());
                uploaded += read.block().length();
            }
        }
    }

    void cancel(PeerConnection to, Request request) {
        waiting.remove(new Upload(to, request));
    }

    void cancelAll(PeerConnection to) {
        waiting.removeIf(upload -> upload.to == to);
    }

    void clear() {
        waiting.clear();
        reading.clear();
        context.cancelTimer(SwarmPeer.Timer.UPLOAD);
    }
}
