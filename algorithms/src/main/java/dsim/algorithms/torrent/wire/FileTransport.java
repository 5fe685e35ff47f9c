package dsim.algorithms.torrent.wire;

import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.PeerMessage;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The protocol between a file server and its clients: BitTorrent's frames, without the handshake.
///
/// @param pieceLength limits the size of a frame, because the server sends whole pieces
public record FileTransport(int pieceLength) implements Transport<TorrentMessage>, Codec<TorrentMessage> {
    @Override
    public Codec<TorrentMessage> codec(Address self) {
        return this;
    }

    @Override
    public void encode(TorrentMessage message, ByteSink out) {
        PeerFrames.write((PeerMessage) message, out);
    }

    @Override
    public Optional<Decoded<TorrentMessage>> decode(ByteBuffer in) throws MalformedMessageException {
        return PeerFrames.read(in, pieceLength).map(message -> new Decoded<>(Optional.empty(), message));
    }

    @Override
    public Optional<Class<TorrentMessage>> recordedMessages() {
        return Optional.of(TorrentMessage.class);
    }

    @Override
    public int frameLimit() {
        return pieceLength + PeerFrames.BLOCK_HEADER_SIZE;
    }

    @Override
    public int size(Address self, TorrentMessage message) {
        return message instanceof PeerMessage.Piece piece
                ? PeerFrames.size(piece)
                : Transport.super.size(self, message);
    }
}
