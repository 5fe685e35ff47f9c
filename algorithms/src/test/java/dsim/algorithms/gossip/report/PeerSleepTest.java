package dsim.algorithms.gossip.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.FailureDetection;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A pause counts if it is longer than the fatal number of liveness periods of 13 s, whichever clock shows it, and if a
/// neighbour was awake.
class PeerSleepTest {

    private static final Address SELF = Address.of("peer1", 1);
    private static final Address NEIGHBOUR = Address.of("peer2", 1);

    private PeerSleep sleep = afterMisses(3);

    private static PeerSleep afterMisses(int misses) {
        return new PeerSleep(new FailureDetection(Duration.ofSeconds(2), Optional.of(Duration.ofSeconds(13)), misses));
    }

    @ParameterizedTest
    @CsvSource({"2, 27, true", "10, 130, false", "10, 131, true"})
    void countsAsManyPeriodsAsTheNeighboursWait(int misses, int seconds, boolean warns) {
        sleep = afterMisses(misses);

        warnsOfALongPause(seconds, seconds, false, warns);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # seconds between two requests, by the clock of the events and by the time of day; the neighbour is local; warns
        13, 13,  false, false
        39, 39,  false, false
        40, 40,  false, true
        13, 52,  false, false
        13, 53,  false, true
        13, -90, false, false
        40, 40,  true,  false
        """)
    void warnsOfALongPause(int eventSeconds, int timeOfDaySeconds, boolean isNeighbourLocal, boolean warns) {
        on(Kind.OBSERVATION, 0, SELF, new NeighboursAdded(ImmutableList.of(new PeerId(NEIGHBOUR, 0))));
        on(Kind.OBSERVATION, 0, SELF, new Joined(new PeerId(SELF, 0), 1));
        if (isNeighbourLocal) {
            on(Kind.OBSERVATION, 0, NEIGHBOUR, new Joined(new PeerId(NEIGHBOUR, 0), 1));
        }

        on(Kind.SEND, 13, SELF, requestAt(1_700_000_000));
        on(Kind.SEND, 13 + eventSeconds, SELF, requestAt(1_700_000_000 + timeOfDaySeconds));

        assertEquals(warns, sleep.text().isPresent());
    }

    private static LivenessRequest requestAt(long epochSecond) {
        return new LivenessRequest(new Form(Dialect.HANDOUT, ""), epochSecond + ".000000", SELF);
    }

    private void on(Kind kind, int second, Address node, Object subject) {
        sleep.on(new TraceEvent().set(kind, Duration.ofSeconds(second).toNanos(), node, NEIGHBOUR, subject, 1, 0, ""));
    }
}
