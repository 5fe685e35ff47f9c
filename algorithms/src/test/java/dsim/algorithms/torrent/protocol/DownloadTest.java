package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.PeerMessage.Request;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The choice of pieces in a file whose 130 pieces fill more than two words of a set. Each piece is one block.
class DownloadTest {

    private static final int PIECES = 130;
    private static final int LAST_LENGTH = 100;
    private static final Torrent TORRENT = new Torrent(
            ByteString.of(new byte[20]), (PIECES - 1L) * Torrent.BLOCK_LENGTH + LAST_LENGTH, Torrent.BLOCK_LENGTH);

    private static PieceSet pieces(IntPredicate isIn) {
        PieceSet set = new PieceSet(PIECES);
        IntStream.range(0, PIECES).filter(isIn).forEach(set::add);
        return set;
    }

    private static Download download(Selection selection, boolean hasEndGame, IntPredicate isStored) {
        return new Download(
                TORRENT,
                Peers.with(selection, false, hasEndGame, Optional.empty()),
                pieces(isStored),
                new Rng(StreamKey.of(Seed.of(1), "download")));
    }

    private static PeerConnection connect(Download download, IntPredicate has) {
        PeerConnection peer = new PeerConnection(Address.of("peer", 1), true, PIECES, Duration.ZERO);
        peer.pieces = pieces(has);
        IntStream.range(0, PIECES).filter(has).forEach(download::available);
        return peer;
    }

    private static void store(Download download, Request request, boolean isValid) {
        download.receive(new Piece(request.piece(), request.begin(), Blob.of(request.length(), 0)));
        download.finish(request.piece(), isValid);
    }

    /// Fetches all that a peer offers, and returns the pieces in their order.
    private static List<Integer> fetchAll(Download download, PeerConnection peer) {
        List<Integer> order = new ArrayList<>();
        for (Optional<Request> next = download.next(peer); next.isPresent(); next = download.next(peer)) {
            store(download, next.get(), true);
            order.add(next.get().piece());
            assertEquals(
                    IntStream.range(0, PIECES)
                            .filter(piece -> !download.pieces().contains(piece))
                            .map(TORRENT::lengthOf)
                            .sum(),
                    download.bytesLeft());
        }
        return order;
    }

    @ParameterizedTest
    @EnumSource
    void resumesWithExactlyTheMissingPiecesThatThePeerHas(Selection selection) {
        Download download = download(selection, true, piece -> piece % 2 == 0);

        List<Integer> order = fetchAll(download, connect(download, piece -> piece % 3 == 0));

        assertEquals(
                IntStream.range(0, PIECES)
                        .filter(piece -> piece % 6 == 3)
                        .boxed()
                        .toList(),
                order.stream().sorted().toList());
    }

    /// Piece 64 is the rarest. Two neighbours of a random order rise half of the time, with a standard deviation of
    /// 3.3.
    @ParameterizedTest
    @CsvSource({"IN_ORDER, 128, 0", "RANDOM, 64, 13"})
    void ignoresRarityUnlessItTakesTheRarest(Selection selection, int rises, int tolerance) {
        Download download = download(selection, true, piece -> piece == 0);
        PeerConnection seed = connect(download, _ -> true);
        connect(download, piece -> piece != 64);

        List<Integer> order = fetchAll(download, seed);

        assertNotEquals(64, order.getFirst());
        assertEquals(
                rises,
                (double) IntStream.range(1, order.size())
                        .filter(i -> order.get(i) > order.get(i - 1))
                        .count(),
                tolerance);
    }

    @Test
    void takesRarerPiecesFirstAndForgetsPeersThatHaveLeft() {
        Download download = download(Selection.RAREST, true, piece -> piece == 0);
        PeerConnection seed = connect(download, _ -> true);
        connect(download, piece -> piece != 64 && piece != 129);
        connect(download, piece -> piece != 64 && piece != 129 && piece != 63);
        connect(download, piece -> piece == 129 || (piece > 0 && piece < 63) || (piece > 64 && piece < 129));
        connect(download, piece -> piece != 63 && piece != 64 && piece != 129);
        download.unavailable(connect(download, piece -> piece == 64).pieces);
        connect(download, piece -> piece == 63);

        assertEquals(List.of(64, 129, 63), fetchAll(download, seed).subList(0, 3));
    }

    @ParameterizedTest
    @EnumSource
    void requestsACorruptPieceAgain(Selection selection) {
        Download download = download(selection, false, piece -> piece != 129);
        PeerConnection seed = connect(download, _ -> true);

        store(download, download.next(seed).orElseThrow(), false);

        assertEquals(LAST_LENGTH, download.bytesLeft());
        assertEquals(List.of(129), fetchAll(download, seed));
        assertTrue(download.isComplete());
    }

    @Test
    void requestsABegunPieceTwiceOnlyInTheEndGame() {
        for (boolean hasEndGame : List.of(true, false)) {
            Download download = download(Selection.RAREST, hasEndGame, piece -> piece != 70);
            Optional<Request> first = download.next(connect(download, _ -> true));

            Optional<Request> second = download.next(connect(download, _ -> true));

            assertEquals(70, first.orElseThrow().piece());
            assertEquals(hasEndGame ? first : Optional.empty(), second);
        }
    }
}
