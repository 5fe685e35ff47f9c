package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.actor.Storage;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A download whose tracker, like a public one, answers only twice an hour. The peer opens at most 25 connections.
class StalledDownloadTest {

    private static final ByteString HASH = ByteString.of(new byte[20]);

    private final RecordingContext<TorrentMessage, SwarmPeer.Timer> context =
            new RecordingContext<>(Address.of("me", 6881));
    private final SwarmPeer peer =
            new SwarmPeer(Peers.standard(), new Torrent(HASH, 100, 16_384), ImmutableList.of(), true, context);

    private static List<Address> peers(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> Address.of("p" + number, 6881))
                .toList();
    }

    private void startWith(List<Address> listed) {
        peer.onStart();
        peer.onMessage(Storage.ADDRESS, new StorageMessage.Opened(ByteString.ofHex("00")));
        peer.onMessage(Peers.TRACKER, new TrackerMessage.Peers(Duration.ofMinutes(30), ImmutableList.copyOf(listed)));
    }

    private List<Address> called() {
        return context.take(Sent.class).stream()
                .filter(sent -> sent.message() instanceof PeerMessage.Handshake)
                .map(Sent::to)
                .toList();
    }

    private void passTenSeconds() {
        context.passTime(Duration.ofSeconds(10));
        peer.onTimer(SwarmPeer.Timer.RECHOKE);
    }

    private void offerTheFile(Address from) {
        byte[] id = from.toString().repeat(3).substring(0, 20).getBytes(StandardCharsets.US_ASCII);
        peer.onMessage(from, new PeerMessage.Handshake(HASH, ByteString.of(id)));
        peer.onMessage(from, new PeerMessage.Have(0));
    }

    @Test
    void replacesDeadPeersAtOnceUntilAllWereTried() {
        startWith(peers(0, 60));

        peers(0, 60).forEach(dead -> peer.onDisconnect(dead, DisconnectReason.REFUSED));

        assertEquals(peers(0, 60), called());
    }

    @Test
    void replacesSilentPeersButKeepsUsefulOnes() {
        startWith(peers(0, 60));
        assertEquals(peers(0, 25), called());
        peers(0, 20).forEach(this::offerTheFile);

        passTenSeconds();

        assertEquals(peers(25, 30), called());
    }

    @Test
    void callsALostPeerAgainWithGrowingPauses() {
        startWith(peers(0, 1));
        offerTheFile(peers(0, 1).getFirst());
        List<Integer> calledAt = new ArrayList<>();

        for (int seconds = 0; seconds < 300; seconds += 10) {
            for (Address lost : called()) {
                calledAt.add(seconds);
                peer.onDisconnect(lost, DisconnectReason.RESET);
            }
            passTenSeconds();
        }

        assertEquals(List.of(0, 10, 30, 70, 150, 230), calledAt);
    }
}
