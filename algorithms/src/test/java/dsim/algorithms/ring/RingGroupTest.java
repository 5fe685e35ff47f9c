package dsim.algorithms.ring;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;

import dsim.algorithms.election.Storm;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** A ring in a storm, and in the calm after it. */
class RingGroupTest {

    private static final Duration ANSWER = Duration.ofMillis(500);
    private static final Duration LAP = Duration.ofSeconds(10);
    private static final Duration PROBE = Duration.ofSeconds(1);

    /** What a node may wait for, one after the other: a lap that skipped it, a probe, an election in vain, one that succeeds. */
    private static final Duration SETTLING = LAP.multipliedBy(3).plus(PROBE).plus(ANSWER);

    @SeededTest(seeds = 150)
    @Tag("proof")
    void agreesAfterFaultsOfDatagrams(Seed seed) {
        assertSettles(seed, RecordTransport.datagram(RingMessage.class), 0);
    }

    /** A stream that broke during the storm is noticed when it is used: each member may find one, and lose a lap to it. */
    @SeededTest(seeds = 150, pinned = 46)
    @Tag("proof")
    void agreesAfterFaultsOfStreams(Seed seed) {
        assertSettles(seed, RecordTransport.stream(RingMessage.class), 1);
    }

    private static void assertSettles(Seed seed, Transport<RingMessage> wire, int brokenStreamsPerMember) {
        Rng rng = new Rng(StreamKey.of(seed, "group"));
        IdOrder order = rng.chance(0.5) ? IdOrder.LARGEST : IdOrder.SMALLEST;
        Electorate electorate = electorate(order, (int) rng.between(4, 9));
        Ring.Config config = new Ring.Config(
                ANSWER,
                Optional.of(LAP),
                Optional.of(PROBE),
                rng.pick(List.of(InitialLeader.values())),
                USUAL,
                Ring.Config.Bug.NONE,
                /* looksAgain= */ true);
        Duration lapsLost = LAP.multipliedBy(
                (long) brokenStreamsPerMember * electorate.members().size());

        Storm.assertWeathered(
                seed, electorate, RingElection.factory(electorate, config), wire, SETTLING.plus(lapsLost));
    }
}
