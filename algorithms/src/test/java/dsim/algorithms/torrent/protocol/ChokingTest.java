package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.actor.Storage;
import dsim.algorithms.torrent.protocol.PeerMessage.Choke;
import dsim.algorithms.torrent.protocol.PeerMessage.Handshake;
import dsim.algorithms.torrent.protocol.PeerMessage.Interested;
import dsim.algorithms.torrent.protocol.PeerMessage.NotInterested;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import dsim.algorithms.torrent.protocol.PeerMessage.Unchoke;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.Opened;
import dsim.algorithms.torrent.protocol.SwarmPeer.Timer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A peer with four regular slots and one optimistic slot chooses among eight interested neighbours, every 10 s as in
/// BEP 3.
class ChokingTest {

    private static final ByteString HASH = ByteString.of(new byte[20]);
    private static final ImmutableList<Address> NEIGHBOURS =
            IntStream.range(0, 8).mapToObj(i -> Address.of("n" + i, 6881)).collect(ImmutableList.toImmutableList());
    private static final String NO_PIECE = "00";
    private static final String ALL_PIECES = "80";

    private final RecordingContext<TorrentMessage, Timer> context = new RecordingContext<>(Address.of("me", 6881));
    private final SwarmPeer peer = new SwarmPeer(Peers.standard(), new Torrent(HASH, 16_384, 16_384), context);
    private final Set<Address> unchoked = new HashSet<>();

    private void start(String storedBits) {
        peer.onStart();
        peer.onMessage(Storage.ADDRESS, new Opened(ByteString.ofHex(storedBits)));
        for (Address neighbour : NEIGHBOURS) {
            ByteString id = ByteString.of(neighbour.host().repeat(10).getBytes(StandardCharsets.US_ASCII));
            peer.onMessage(neighbour, new Handshake(HASH, id));
            peer.onMessage(neighbour, new Interested());
        }
    }

    /// The neighbours that may download, according to the messages that they have received.
    private ImmutableSet<Address> unchoked() {
        for (Sent sent : context.take(Sent.class)) {
            if (sent.message() instanceof Unchoke) {
                unchoked.add(sent.to());
            } else if (sent.message() instanceof Choke) {
                unchoked.remove(sent.to());
            }
        }
        return ImmutableSet.copyOf(unchoked);
    }

    private ImmutableSet<Address> rechoke() {
        peer.onTimer(context.runOut(Timer.RECHOKE));
        return unchoked();
    }

    private void receiveFrom(List<Address> senders, int bytes) {
        senders.forEach(sender -> peer.onMessage(sender, new Piece(0, 0, Blob.of(bytes, 1))));
    }

    @Test
    void keepsTheBestSendersAndMovesTheOptimisticSlotEveryThirtySeconds() {
        start(NO_PIECE);
        List<Address> best = NEIGHBOURS.subList(0, 4);
        List<Long> secondsOfChanges = new ArrayList<>();

        for (int period = 0; period < 10; period++) {
            receiveFrom(best, 100);
            Set<Address> before = unchoked();
            Set<Address> after = rechoke();
            assertEquals(5, after.size());
            assertTrue(after.containsAll(best), after.toString());
            if (!after.equals(before)) {
                secondsOfChanges.add(context.uptime().toSeconds());
            }
        }

        assertEquals(List.of(10L, 40L, 70L, 100L), secondsOfChanges);
    }

    @Test
    void aSeederPrefersTheNeighboursThatHaveReceivedTheLeast() {
        start(ALL_PIECES);
        for (Address served : NEIGHBOURS.subList(0, 4)) {
            peer.onMessage(served, new Request(0, 0, 100));
            peer.onMessage(Storage.ADDRESS, new BlockRead(0, 0, Blob.of(100, 1)));
        }

        Set<Address> chosen = rechoke();

        assertTrue(chosen.containsAll(NEIGHBOURS.subList(4, 8)), chosen.toString());
    }

    @Test
    void ranksSendersByTheLastTwentySeconds() {
        start(NO_PIECE);
        List<Address> early = NEIGHBOURS.subList(0, 4);
        List<Address> late = NEIGHBOURS.subList(4, 8);
        receiveFrom(early, 10_000);
        rechoke();
        receiveFrom(late, 100);

        assertTrue(rechoke().containsAll(early));
        assertTrue(rechoke().containsAll(late));
    }

    @Test
    void givesAFreeSlotToAnotherNeighbourAtOnce() {
        start(ALL_PIECES);
        assertEquals(Set.copyOf(NEIGHBOURS.subList(0, 5)), unchoked());

        peer.onMessage(NEIGHBOURS.get(0), new NotInterested());
        assertEquals(6, unchoked().size());

        peer.onDisconnect(NEIGHBOURS.get(1), DisconnectReason.CLOSED);
        assertEquals(7, unchoked().size());
    }
}
