package dsim.algorithms.torrent.wire;

import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.PeerMessage;
import dsim.algorithms.torrent.protocol.StorageMessage;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The protocols of BEP 3: the protocol between peers, and HTTP 1.0 between a peer and a tracker. The first bytes of a
/// connection decide which of them it uses.
///
/// @param tracker where announcements that name no URL are sent to
/// @param expectsEncryption whether callers may begin with an encrypted handshake, as other clients do
public record TorrentTransport(TrackerUrl tracker, boolean expectsEncryption) implements Transport<TorrentMessage> {

    /// A transport for nodes that announce themselves to a tracker of this program.
    public TorrentTransport() {
        this(TrackerUrl.parse("http://tracker/announce"), false);
    }

    @Override
    public Codec<TorrentMessage> codec(Address self) {
        return new TorrentCodec();
    }

    @Override
    public Optional<Class<TorrentMessage>> recordedMessages() {
        return Optional.of(TorrentMessage.class);
    }

    @Override
    public int size(Address self, TorrentMessage message) {
        return message instanceof PeerMessage.Piece piece
                ? PeerFrames.size(piece)
                : Transport.super.size(self, message);
    }

    private final class TorrentCodec implements Codec<TorrentMessage> {

        /// Whether the other peer has sent its handshake.
        private boolean isPeer;

        private boolean hasSent;

        @Override
        public void encode(TorrentMessage message, ByteSink out) {
            hasSent = true;
            switch (message) {
                case PeerMessage toPeer -> PeerFrames.write(toPeer, out);
                case TrackerMessage.Announce announce -> out.putBytes(TrackerRequest.of(tracker, announce));
                case TrackerMessage.AnnounceAt at -> out.putBytes(TrackerRequest.of(at.url(), at.announce()));
                case TrackerMessage answer -> out.putBytes(TrackerResponse.of(answer));
                case StorageMessage _, TorrentMessage.UnsupportedHandshake _ ->
                    throw new IllegalArgumentException("not a message to a peer or tracker: " + message);
            }
        }

        @Override
        public Optional<Decoded<TorrentMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            return decoded(next(in));
        }

        private Optional<? extends TorrentMessage> next(ByteBuffer in) throws MalformedMessageException {
            if (isPeer) {
                return PeerFrames.read(in);
            }
            if (expectsEncryption && !hasSent && PeerFrames.looksEncrypted(in)) {
                in.position(in.limit());
                return Optional.of(new TorrentMessage.UnsupportedHandshake());
            } else if (TrackerResponse.isBegunBy(in)) {
                return TrackerResponse.read(in, false);
            } else if (TrackerRequest.isBegunBy(in)) {
                return TrackerRequest.read(in);
            }
            Optional<PeerMessage.Handshake> handshake = PeerFrames.readHandshake(in);
            isPeer = handshake.isPresent();
            return handshake;
        }

        @Override
        public Optional<Decoded<TorrentMessage>> decodeLast(ByteBuffer in) throws MalformedMessageException {
            Optional<TrackerMessage> answer =
                    !isPeer && TrackerResponse.isBegunBy(in) ? TrackerResponse.read(in, true) : Optional.empty();
            return answer.isPresent() ? decoded(answer) : Codec.super.decodeLast(in);
        }

        private Optional<Decoded<TorrentMessage>> decoded(Optional<? extends TorrentMessage> message) {
            return message.map(each -> new Decoded<>(Optional.empty(), each));
        }
    }
}
