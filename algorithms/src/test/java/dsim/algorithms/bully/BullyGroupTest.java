package dsim.algorithms.bully;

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

/** A Bully group in a storm, and in the calm after it. */
class BullyGroupTest {

    private static final Duration ANSWER = Duration.ofMillis(1500);
    private static final Duration COORDINATOR = Duration.ofSeconds(3);
    private static final Duration PROBE = Duration.ofSeconds(1);

    /** What a node may wait for, one after the other: to detect a lost announcement, to elect in vain, to elect the highest. */
    private static final Duration SETTLING =
            ANSWER.multipliedBy(5).plus(COORDINATOR).plus(PROBE);

    @SeededTest(seeds = 300)
    @Tag("proof")
    void agreesAfterFaultsOfDatagrams(Seed seed) {
        assertSettles(seed, RecordTransport.datagram(BullyMessage.class));
    }

    @SeededTest(seeds = 300)
    @Tag("proof")
    void agreesAfterFaultsOfStreams(Seed seed) {
        assertSettles(seed, RecordTransport.stream(BullyMessage.class));
    }

    private static void assertSettles(Seed seed, Transport<BullyMessage> wire) {
        Rng rng = new Rng(StreamKey.of(seed, "group"));
        IdOrder order = rng.chance(0.5) ? IdOrder.LARGEST : IdOrder.SMALLEST;
        Electorate electorate = electorate(order, (int) rng.between(4, 9));
        Bully.Config config = new Bully.Config(
                ANSWER,
                Optional.of(COORDINATOR),
                Optional.of(PROBE),
                rng.pick(List.of(InitialLeader.values())),
                USUAL,
                Bully.Config.Bug.NONE);

        Storm.assertWeathered(seed, electorate, BullyElection.factory(electorate, config), wire, SETTLING);
    }
}
