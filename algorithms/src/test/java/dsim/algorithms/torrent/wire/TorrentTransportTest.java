package dsim.algorithms.torrent.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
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
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import dsim.algorithms.torrent.protocol.TrackerMessage.Peers;
import dsim.algorithms.torrent.protocol.TrackerMessage.Scrape;
import dsim.algorithms.torrent.protocol.TrackerMessage.ScrapeResult;
import dsim.algorithms.torrent.protocol.TrackerMessage.SwarmSize;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TorrentTransportTest {

    private static final Address SELF = Address.of("127.0.0.1", 6881);
    private static final TorrentTransport TRANSPORT =
            new TorrentTransport(TrackerUrl.parse("http://127.0.0.1:6969/announce"), false);

    private static final String INFO_HASH = "0fcecd584398809e723082fc7f2bdece189570f3";
    private static final String PEER_ID = "2d4453303030312d6162636465666768696a6b6c";
    private static final String HANDSHAKE =
            "13426974546f7272656e742070726f746f636f6c" + "0000000000000000" + INFO_HASH + PEER_ID;
    private static final ImmutableList<TorrentMessage> MESSAGES = ImmutableList.of(
            new Handshake(ByteString.ofHex(INFO_HASH), ByteString.ofHex(PEER_ID)),
            new KeepAlive(),
            new Choke(),
            new Unchoke(),
            new Interested(),
            new NotInterested(),
            new Have(19),
            new Bitfield(ByteString.ofHex("fffff0")),
            new Request(6, 0, 16_384),
            new Piece(6, 16_384, Blob.of(ByteString.ofHex("cafe"))),
            new Cancel(6, 0, 16_384));

    /** As captured between other clients. */
    private static final String FRAMES = HANDSHAKE
            + "00000000"
            + "0000000100"
            + "0000000101"
            + "0000000102"
            + "0000000103"
            + "000000050400000013"
            + "0000000405fffff0"
            + "0000000d06000000060000000000004000"
            + "0000000b070000000600004000cafe"
            + "0000000d08000000060000000000004000";

    private static String encoded(TorrentMessage... messages) {
        Codec<TorrentMessage> codec = TRANSPORT.codec(SELF);
        ByteSink out = new ByteSink();
        for (TorrentMessage message : messages) {
            codec.encode(message, out);
        }
        return ByteString.of(out.toByteArray()).toHex();
    }

    /** Decodes a stream that arrives in parts, and then ends. */
    private static List<TorrentMessage> decoded(String hex, int part) throws MalformedMessageException {
        Codec<TorrentMessage> codec = TRANSPORT.codec(SELF);
        ByteBuffer in = ByteBuffer.wrap(ByteString.ofHex(hex).toByteArray());
        int end = in.limit();
        List<TorrentMessage> messages = new ArrayList<>();
        for (int arrived = Math.min(part, end); ; arrived = Math.min(arrived + part, end)) {
            in.limit(arrived);
            Optional<Decoded<TorrentMessage>> next = in.hasRemaining() ? codec.decode(in) : Optional.empty();
            while (next.isPresent()) {
                messages.add(next.get().message());
                next = in.hasRemaining() ? codec.decode(in) : Optional.empty();
            }
            if (arrived == end) {
                codec.decodeLast(in).ifPresent(last -> messages.add(last.message()));
                return messages;
            }
        }
    }

    private static String hex(String ascii) {
        return ByteString.of(ascii.getBytes(StandardCharsets.US_ASCII)).toHex();
    }

    @Test
    void writesFramesOfPeersAsOtherClientsDo() {
        assertEquals(FRAMES, encoded(MESSAGES.toArray(TorrentMessage[]::new)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 67, 1000})
    void readsFramesOfPeersInParts(int part) throws MalformedMessageException {
        assertEquals(MESSAGES, decoded(FRAMES, part));
    }

    @Test
    void readsMessagesOfExtensionsAsKeepAlive() throws MalformedMessageException {
        String extended = "000000091400" + hex("d1:mdee") + "00000003091ae1";

        assertEquals(
                List.of(new KeepAlive(), new KeepAlive()),
                decoded(HANDSHAKE + extended, 1000).subList(1, 3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ffffffff00",
                "0089544007",
                "0000000200ff",
                "000000040400000000",
                "0000000907000000000000000000",
                "0008000a07000000000000000000",
                "0000000504ffffffff",
                "0000000d060000000000000000ffffffff",
                "00000005"
            })
    void refusesInvalidFrames(String frame) {
        assertThrows(MalformedMessageException.class, () -> decoded(HANDSHAKE + frame, 1000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"13426974546f7272656f", "9a", "13", "474554202f20485454502f312e300d0a"})
    void refusesOtherProtocolsAndIncompleteHandshakes(String bytes) {
        assertThrows(MalformedMessageException.class, () -> decoded(bytes, 1000));
    }

    @Test
    void announcesByHttp() throws MalformedMessageException {
        Announce announce =
                new Announce(ByteString.ofHex(INFO_HASH), ByteString.ofHex(PEER_ID), 6881, 1, 2, 20, Event.STARTED, 50);

        String request = encoded(announce);

        assertEquals(
                hex("GET /announce?info_hash=%0F%CE%CDXC%98%80%9Er0%82%FC%7F%2B%DE%CE%18%95p%F3"
                        + "&peer_id=-DS0001-abcdefghijkl&port=6881&uploaded=1&downloaded=2&left=20&compact=1&numwant=50"
                        + "&event=started HTTP/1.0\r\nHost: 127.0.0.1:6969\r\n\r\n"),
                request);
        assertEquals(List.of(announce), decoded(request, 7));
    }

    @Test
    void readsTheEscapesOfOtherClients() throws MalformedMessageException {
        String request =
                "GET /announce?info_hash=%0f%ce%cdXC%98%80%9er0%82%fc%7f+%de%ce%18%95p%f3&peer_id=-TR3000-!~*()%21%21%21%21%21"
                        + "%21%21&port=6881&left=0&uploaded=0&downloaded=0&key=1 HTTP/1.1\r\nHost: a\r\n\r\n";

        Announce announce = (Announce) decoded(hex(request), 1000).get(0);

        assertEquals(INFO_HASH, announce.infoHash().toHex());
        assertEquals(hex("-TR3000-!~*()!!!!!!!"), announce.peerId().toHex());
    }

    /** The example of BEP 48. */
    @Test
    void answersAScrape() throws MalformedMessageException {
        String dots = ".".repeat(20);
        ByteString infoHash = ByteString.of(dots.getBytes(StandardCharsets.US_ASCII));
        String request = "GET /x/scrape?key=1&info_hash=" + dots + "&info_hash=" + dots + " HTTP/1.1\r\n\r\n";

        String answer = encoded(new ScrapeResult(ImmutableList.of(new SwarmSize(infoHash, 5, 50, 10))));

        assertEquals(List.of(new Scrape(ImmutableList.of(infoHash, infoHash))), decoded(hex(request), 7));
        assertTrue(
                answer.endsWith(
                        hex("\r\n\r\nd5:filesd20:" + dots + "d8:completei5e10:downloadedi50e10:incompletei10eeee")),
                answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.0 200 OK\r\n\r\nd8:intervali60e5:peers6:\u007f\0\0\u0001\u001a\u0060e",
                "HTTP/1.1 200 OK\r\ncontent-length: 31\r\n\r\nd8:intervali60e5:peers6:\u007f\0\0\u0001\u001a\u0060e",
                "HTTP/1.0 200 OK\r\n\r\nd8:intervali60e5:peersld2:ip9:127.0.0.17:peer id0:4:porti6752eeee"
            })
    void readsTheAnswersOfOtherTrackers(String answer) throws MalformedMessageException {
        Peers peers = new Peers(Duration.ofMinutes(1), ImmutableList.of(Address.of("127.0.0.1", 6752)));

        assertEquals(List.of(peers), decoded(hex(answer), 5));
    }

    @Test
    void refusesAnswersThatEndTooEarly() {
        String answer = "HTTP/1.0 200 OK\r\nContent-Length: 31\r\n\r\nd8:intervali60e5:peers0:e";

        assertThrows(MalformedMessageException.class, () -> decoded(hex(answer), 1000));
    }

    @Test
    void encodesAndDecodesAnswers() throws MalformedMessageException {
        for (TorrentMessage answer : ImmutableList.of(
                new AnnounceFailure("unknown torrent"),
                new Peers(Duration.ofSeconds(5), ImmutableList.of()),
                new Peers(Duration.ofSeconds(5), ImmutableList.of(Address.of("127.0.0.2", 65_535))),
                new Peers(Duration.ofSeconds(5), ImmutableList.of(Address.of("p1", 1), Address.of("::1", 2))))) {
            assertEquals(List.of(answer), decoded(encoded(answer), 10), answer::toString);
        }
    }

    @Test
    void readsRefusals() throws MalformedMessageException {
        assertEquals(
                List.of(new AnnounceFailure("HTTP status 404")),
                decoded(hex("HTTP/1.0 404 Not Found\r\n\r\n<html>"), 1000));
    }

    @Test
    void computesTheSizesOfMessages() {
        for (TorrentMessage message : MESSAGES) {
            assertEquals(encoded(message).length() / 2, TRANSPORT.size(SELF, message), message::toString);
        }
    }
}
