package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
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
import dsim.algorithms.torrent.protocol.SwarmPeer.Timer;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One peer alone. What it must send and when follows from BEP 3 and from what real clients accept. */
class SwarmPeerTest {

    private static final ByteString HASH = ByteString.of(new byte[20]);
    private static final Address A = Address.of("a", 6881);
    private static final Address B = Address.of("b", 6881);
    private static final int BLOCK = 16_384;

    /** Three pieces of two blocks; the last piece has one short block. */
    private static final Torrent TORRENT = new Torrent(HASH, 4 * BLOCK + 100, 2 * BLOCK);

    private final RecordingContext<TorrentMessage, Timer> context = new RecordingContext<>(Address.of("me", 6881));
    private final SwarmPeer peer = new SwarmPeer(Peers.standard(), TORRENT, context);

    private void start(String storedBits) {
        peer.onStart();
        peer.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex(storedBits)));
        context.take();
    }

    private static Handshake handshake(Address from) {
        return new Handshake(HASH, ByteString.of((from.host().repeat(20)).getBytes(StandardCharsets.US_ASCII)));
    }

    private void tracked(Address... peers) {
        peer.onMessage(Peers.TRACKER, new TrackerMessage.Peers(Duration.ofSeconds(5), ImmutableList.copyOf(peers)));
    }

    /** What the peer has sent to an address since the last call. */
    private List<Object> sentTo(Address to) {
        return context.take(Sent.class).stream()
                .filter(sent -> sent.to().equals(to))
                .map(Sent::message)
                .toList();
    }

    private static Blob blob(int length) {
        return Blob.of(length, 1);
    }

    @Test
    void announcesItselfWhenItsStorageIsOpen() {
        peer.onStart();
        assertEquals(List.of(new Open()), sentTo(Storage.ADDRESS));

        peer.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex("40")));

        Announce announce = (Announce) sentTo(Peers.TRACKER).get(0);
        assertEquals(TrackerMessage.Event.STARTED, announce.event());
        assertEquals(2 * BLOCK + 100, announce.left());
        assertEquals(6881, announce.port());
    }

    /** aria2 hangs up if anything follows the handshake before it has answered. */
    @Test
    void sendsOnlyItsHandshakeBeforeTheOtherArrives() {
        start("80");

        tracked(A);
        List<Object> before = sentTo(A);
        peer.onMessage(A, handshake(A));

        assertEquals(1, before.size());
        assertTrue(before.get(0) instanceof Handshake);
        assertEquals(List.of(new Bitfield(ByteString.ofHex("80"))), sentTo(A));
    }

    @Test
    void answersHandshakesAndRefusesOtherTorrents() {
        start("00");

        peer.onMessage(A, handshake(A));
        peer.onMessage(
                B, new Handshake(ByteString.of("another torrent's...".getBytes(StandardCharsets.US_ASCII)), HASH));

        ImmutableList<RecordingContext.Effect> effects = context.take();
        assertEquals(2, effects.size());
        assertTrue(effects.get(0) instanceof Sent sent && sent.message() instanceof Handshake);
        assertEquals(new Closed(B), effects.get(1));
    }

    @Test
    void requestsAndStoresBlocksAndAnnouncesPieces() {
        start("00");
        peer.onMessage(A, handshake(A));
        peer.onMessage(B, handshake(B));
        context.take();

        peer.onMessage(A, new Bitfield(ByteString.ofHex("20")));
        List<Object> interest = sentTo(A);
        peer.onMessage(A, new Unchoke());
        peer.onMessage(A, new Unchoke());
        List<Object> requests = sentTo(A);
        peer.onMessage(A, new Piece(2, 0, blob(100)));
        List<Object> stored = sentTo(Storage.ADDRESS);
        peer.onMessage(Storage.ADDRESS, new PieceStored(2, true));

        assertEquals(List.of(new Interested()), interest);
        assertEquals(List.of(new Request(2, 0, 100)), requests);
        assertEquals(List.of(new WriteBlock(2, 0, blob(100))), stored);
        assertEquals(List.of(new Have(2)), sentTo(B));
    }

    @Test
    void requestsAnInvalidPieceElsewhere() {
        start("00");
        for (Address from : List.of(A, B)) {
            peer.onMessage(from, handshake(from));
            peer.onMessage(from, new Bitfield(ByteString.ofHex("20")));
        }
        peer.onMessage(A, new Unchoke());
        peer.onMessage(A, new Piece(2, 0, blob(100)));
        peer.onMessage(B, new Unchoke());
        context.take();

        peer.onMessage(Storage.ADDRESS, new PieceStored(2, false));

        assertEquals(List.of(new Request(2, 0, 100)), sentTo(B));
    }

    @Test
    void requestsElsewhereWhatAPeerWillNotSend() {
        start("00");
        for (Address from : List.of(A, B)) {
            peer.onMessage(from, handshake(from));
            peer.onMessage(from, new Bitfield(ByteString.ofHex("80")));
        }
        peer.onMessage(A, new Unchoke());
        peer.onMessage(B, new Unchoke());
        context.take();

        peer.onMessage(A, new Choke());
        List<Object> afterChoke = sentTo(B);
        peer.onDisconnect(A, DisconnectReason.RESET);

        assertEquals(1, afterChoke.size(), "one of two is requested from B already, in the end game");
        assertEquals(List.of(), sentTo(B));
    }

    @Test
    void cancelsReceivedBlocksInTheEndGame() {
        start("00");
        for (Address from : List.of(A, B)) {
            peer.onMessage(from, handshake(from));
            peer.onMessage(from, new Bitfield(ByteString.ofHex("20")));
            peer.onMessage(from, new Unchoke());
        }
        context.take();

        peer.onMessage(A, new Piece(2, 0, blob(100)));

        assertEquals(List.of(new Cancel(2, 0, 100)), sentTo(B));
    }

    @Test
    void servesInterestedPeersOnly() {
        start("e0");
        peer.onMessage(A, handshake(A));
        context.take();

        peer.onMessage(A, new Request(0, 0, BLOCK));
        List<Object> choked = sentTo(Storage.ADDRESS);
        peer.onMessage(A, new Interested());
        List<Object> unchoke = sentTo(A);
        peer.onMessage(A, new Request(0, BLOCK, BLOCK));
        List<Object> read = sentTo(Storage.ADDRESS);
        peer.onMessage(Storage.ADDRESS, new BlockRead(0, BLOCK, blob(BLOCK)));

        assertEquals(List.of(), choked);
        assertEquals(List.of(new Unchoke()), unchoke);
        assertEquals(List.of(new ReadBlock(0, BLOCK, BLOCK)), read);
        assertEquals(List.of(new Piece(0, BLOCK, blob(BLOCK))), sentTo(A));
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, 100",
        "-1, 0, 100",
        "2, 0, 101",
        "0, -1, 100",
        "0, 0, 0",
        "0, 32768, 1",
        "0, 2147483647, 100",
        "0, 0, 2147483647"
    })
    void closesConnectionsWithInvalidRequests(int piece, int begin, int length) {
        start("e0");
        peer.onMessage(A, handshake(A));
        peer.onMessage(A, new Interested());
        context.take();

        peer.onMessage(A, new Request(piece, begin, length));

        assertEquals(ImmutableList.of(new Closed(A)), context.take());
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, -16384", "0, 16384", "0, 2147483647", "2, 100", "99, 0"})
    void ignoresUnrequestedBlocks(int piece, int begin) {
        start("00");
        peer.onMessage(A, handshake(A));
        peer.onMessage(A, new Bitfield(ByteString.ofHex("20")));
        peer.onMessage(A, new Unchoke());
        context.take();

        peer.onMessage(A, new Piece(piece, begin, blob(BLOCK)));

        assertEquals(List.of(), sentTo(Storage.ADDRESS));
    }

    @Test
    void reconnectsLaterAndNeverToItself() {
        start("e0");
        tracked(A);
        peer.onDisconnect(A, DisconnectReason.REFUSED);
        context.take();

        tracked(A);
        List<Object> atOnce = sentTo(A);
        context.passTime(Duration.ofSeconds(11));
        tracked(A);

        assertEquals(List.of(), atOnce);
        assertEquals(1, sentTo(A).size());
    }

    @ParameterizedTest
    @CsvSource({"ALL, true", "LACKING, false"})
    void tellsAPeerOfAPieceThatItHasOnlyIfConfigured(PeerConfig.HaveTo haveTo, boolean isTold) {
        SwarmPeer teller =
                new SwarmPeer(Peers.with(Selection.RAREST, false, true, Optional.empty(), haveTo), TORRENT, context);
        teller.onStart();
        teller.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex("00")));
        teller.onMessage(B, handshake(B));
        teller.onMessage(A, handshake(A));
        teller.onMessage(A, new Have(2));
        teller.onMessage(A, new Unchoke());
        teller.onMessage(A, new Piece(2, 0, blob(100)));
        context.take();

        teller.onMessage(Storage.ADDRESS, new PieceStored(2, true));

        assertEquals(
                isTold ? List.of(B, A) : List.of(B),
                context.take(Sent.class).stream()
                        .filter(sent -> sent.message().equals(new Have(2)))
                        .map(Sent::to)
                        .toList());
    }

    /** rtorrent and ctorrent hang up at a second bitfield. */
    @Test
    void canReportItsLastPieceWithoutABitfield() {
        SwarmPeer strict = new SwarmPeer(
                Peers.with(Selection.RAREST, false, true, Optional.empty(), PeerConfig.HaveTo.ALL), TORRENT, context);
        strict.onStart();
        strict.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex("c0")));
        strict.onMessage(A, handshake(A));
        strict.onMessage(A, new Have(2));
        strict.onMessage(A, new Unchoke());
        strict.onMessage(A, new Piece(2, 0, blob(100)));
        context.take();

        strict.onMessage(Storage.ADDRESS, new PieceStored(2, true));

        assertEquals(List.of(new NotInterested(), new Have(2)), sentTo(A));
    }

    private void connect(Address from, String bits) {
        peer.onMessage(from, handshake(from));
        peer.onMessage(from, new Bitfield(ByteString.ofHex(bits)));
        context.take();
    }

    @ParameterizedTest
    @CsvSource({"80, 1", "40, 0"})
    void requestsTheRarestPieceOfTheConnectedPeersFirst(String bitsOfB, int rarest) {
        start("20");
        connect(A, "c0");
        connect(B, bitsOfB);
        for (Address gone : List.of(Address.of("c", 6881), Address.of("d", 6881))) {
            connect(gone, "00");
            peer.onMessage(gone, new Have(rarest));
            peer.onDisconnect(gone, DisconnectReason.CLOSED);
        }

        peer.onMessage(A, new Unchoke());

        assertEquals(List.of(new Request(rarest, 0, BLOCK), new Request(rarest, BLOCK, BLOCK)), sentTo(A));
    }

    @Test
    void keepsItsPipelineOfTwoRequestsFull() {
        start("00");
        connect(A, "00");
        peer.onMessage(A, new Unchoke());

        peer.onMessage(A, new Have(0));
        peer.onMessage(A, new Have(1));
        assertEquals(List.of(new Interested(), new Request(0, 0, BLOCK), new Request(0, BLOCK, BLOCK)), sentTo(A));

        peer.onMessage(A, new Piece(0, 0, blob(BLOCK)));
        assertEquals(List.of(new Request(1, 0, BLOCK)), sentTo(A));
    }

    @Test
    void bansOnlyTheSenderOfACorruptPiece() {
        start("00");
        connect(A, "20");
        connect(B, "20");
        peer.onMessage(A, new Unchoke());
        peer.onMessage(A, new Piece(2, 0, blob(100)));

        peer.onMessage(Storage.ADDRESS, new PieceStored(2, false));
        assertEquals(List.of(new Closed(A)), context.take(Closed.class));

        peer.onMessage(A, handshake(A));
        assertEquals(List.of(new Closed(A)), context.take());
    }

    private void finishDownloadFromA() {
        start("c0");
        connect(A, "e0");
        connect(B, "00");
        peer.onMessage(A, new Unchoke());
        peer.onMessage(A, new Piece(2, 0, blob(100)));
        peer.onMessage(Storage.ADDRESS, new PieceStored(2, true));
    }

    @Test
    void tellsTheTrackerWhenItIsComplete() {
        finishDownloadFromA();

        Announce announce = (Announce) sentTo(Peers.TRACKER).get(0);
        assertEquals(TrackerMessage.Event.COMPLETED, announce.event());
        assertEquals(100, announce.downloaded());
        assertEquals(0, announce.left());
        assertEquals(20, announce.peerId().size());
    }

    @Test
    void partsFromOtherSeedersWhenItIsComplete() {
        finishDownloadFromA();
        assertEquals(List.of(new Closed(Peers.TRACKER), new Closed(A)), context.take(Closed.class));

        peer.onMessage(B, new Bitfield(ByteString.ofHex("e0")));

        assertEquals(List.of(new Closed(B)), context.take());
    }

    @Test
    void closesASecondConnectionOfTheSamePeer() {
        start("00");
        connect(A, "00");
        Address otherPort = Address.of("a", 40000);

        peer.onMessage(otherPort, handshake(A));

        assertEquals(List.of(new Closed(otherPort)), context.take(Closed.class));
    }

    @Test
    void closesConnectionsThatOfferPiecesBeyondTheEnd() {
        start("00");
        connect(A, "00");
        connect(B, "00");

        peer.onMessage(A, new Have(3));
        peer.onMessage(B, new Bitfield(ByteString.ofHex("ffff")));

        assertEquals(List.of(new Closed(A), new Closed(B)), context.take());
    }

    private void rechokeUntil(int second) {
        while (context.uptime().toSeconds() < second) {
            peer.onTimer(context.runOut(Timer.RECHOKE));
        }
    }

    @Test
    void sendsAKeepAliveAfterNinetySilentSeconds() {
        start("00");
        connect(A, "00");

        rechokeUntil(80);
        assertEquals(List.of(), sentTo(A));

        rechokeUntil(90);
        assertEquals(List.of(new KeepAlive()), sentTo(A));
    }

    @Test
    void requestsElsewhereAfterMoreThanAMinuteWithoutABlock() {
        start("00");
        connect(A, "80");
        peer.onMessage(A, new Unchoke());
        rechokeUntil(50);
        connect(B, "80");
        peer.onMessage(B, new Unchoke());
        context.take();

        rechokeUntil(60);
        assertEquals(List.of(), sentTo(B));

        rechokeUntil(70);
        assertEquals(List.of(new Request(0, BLOCK, BLOCK)), sentTo(B));
    }

    /** At 8 kbit/s, 500 bytes take half a second. */
    @Test
    void pacesItsUploadsAndSkipsACancelledBlock() {
        SwarmPeer slow = new SwarmPeer(Peers.with(Selection.RAREST, false, true, Optional.of(8000L)), TORRENT, context);
        slow.onStart();
        slow.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex("e0")));
        slow.onMessage(A, handshake(A));
        slow.onMessage(A, new Interested());
        context.take();

        slow.onMessage(A, new Request(0, 0, 500));
        slow.onMessage(A, new Request(1, 0, 500));
        slow.onMessage(A, new Request(2, 0, 100));
        slow.onMessage(A, new Cancel(1, 0, 500));
        slow.onTimer(context.runOut(Timer.UPLOAD));

        assertEquals(Duration.ofMillis(500), context.uptime());
        assertEquals(List.of(new ReadBlock(0, 0, 500), new ReadBlock(2, 0, 100)), sentTo(Storage.ADDRESS));
    }

    @Test
    void closesItsConnectionsAndStopsItsTimersWhenItLeaves() {
        start("e0");
        connect(A, "00");

        peer.onTimer(Timer.LEAVE);

        assertEquals(List.of(new Closed(Peers.TRACKER), new Closed(A)), context.take(Closed.class));
        assertEquals(Map.of(), context.timers());
    }
}
