package dsim.algorithms.torrent.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.history.Distribution.Party;
import dsim.algorithms.torrent.history.SwarmTheory.SteadyState;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.trace.TraceEvent;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The closed forms against the textbook's example: F/u = 1 h, u_s = 10 u, d_min = u_s (Kurose, Ross). */
class DistributionTest {

    private static final double HOUR = 3600;
    private static final int NODE_RATE = 1_000_000;

    /** One hour of a node's uplink, in 1000 pieces. */
    private static final Torrent FILE = new Torrent(ByteString.of(new byte[20]), 450_000_000, 450_000);

    private static Distribution textbook(int nodes, boolean areUploading) {
        return new Distribution(
                FILE,
                ImmutableList.of(
                        new Party("s", addresses("s", 1), true, true, 10 * NODE_RATE, 10 * NODE_RATE),
                        new Party("p", addresses("p", nodes), false, areUploading, NODE_RATE, 10 * NODE_RATE)),
                false);
    }

    private static ImmutableList<Address> addresses(String name, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> Address.of(name + i, 1))
                .collect(ImmutableList.toImmutableList());
    }

    @ParameterizedTest
    @CsvSource({"1, 0.1, 0.1", "10, 1, 0.5", "30, 3, 0.75", "90, 9, 0.9"})
    void hasTheBoundsOfTheTextbook(int nodes, double serverHours, double peerHours) {
        Distribution distribution = textbook(nodes, true);

        assertEquals(serverHours, distribution.serverBound() / HOUR, 1e-9);
        assertEquals(peerHours, distribution.peerBound() / HOUR, 1e-9);
        assertEquals(serverHours, textbook(nodes, false).peerBound() / HOUR, 1e-9);
    }

    /** M + ⌊log2 N⌋: a single node needs M rounds, and each doubling one more. */
    @ParameterizedTest
    @CsvSource({"1, 1000", "2, 1001", "3, 1001", "4, 1002", "1000, 1009"})
    void countsRounds(int nodes, int rounds) {
        assertEquals(rounds, SwarmTheory.roundsAtLeast(textbook(nodes, true)));
    }

    /** μ = 1/h, c = 10/h: seeds that stay for half an hour halve the download; those that stay for long leave 1/c. */
    @ParameterizedTest
    @CsvSource({"0.5, 0.5", "0.25, 0.75", "2, 0.1"})
    void hasTheSteadyStateOfTheFluidModel(double stayHours, double downloadHours) {
        SteadyState state = new SteadyState(100 / HOUR, 1 / (stayHours * HOUR), 1 / HOUR, 10 / HOUR);

        assertEquals(downloadHours, state.downloadSeconds() / HOUR, 1e-9);
        assertEquals(100 * downloadHours, state.downloaders(), 1e-9);
        assertEquals(100 * stayHours, state.seeds(), 1e-9);
    }

    /** A peer needs one hour and stays for another one. */
    @Test
    void hasNoSteadyStateIfArrivalsEndTooEarly() {
        SteadyState state = new SteadyState(100 / HOUR, 1 / HOUR, 1 / (2 * HOUR), 10 / HOUR);

        assertEquals(HOUR, state.downloadSeconds(), 1e-6);
        assertEquals(false, state.isReachedIn(2 * HOUR));
        assertEquals(true, state.isReachedIn(20 * HOUR));
    }

    private static boolean isPossible(double seconds, int completed) {
        LowerBound bound = new LowerBound(textbook(10, true));
        for (Address node : addresses("p", completed)) {
            bound.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, (long) (seconds * 1e9), node, new Completed()));
        }
        return bound.holds();
    }

    @Test
    void detectsRunsThatBeatTheBounds() {
        assertTrue(isPossible(0.101 * HOUR, 2));
        assertFalse(isPossible(0.099 * HOUR, 1));
        assertTrue(isPossible(0.501 * HOUR, 10));
        assertFalse(isPossible(0.499 * HOUR, 10));
    }
}
