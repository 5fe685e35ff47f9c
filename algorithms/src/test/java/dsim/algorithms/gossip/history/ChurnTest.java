package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipWorkload;
import dsim.check.Condition;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/**
 * Peers come and go, then calm: without loss, everything that is said of the network is true again, but what seeds list of lives
 * that have ended without notice. Messages travel as bytes.
 */
class ChurnTest {

    private static final Duration PERIOD = Duration.ofSeconds(13);

    /** Three periods, an answer, the rest of the seeds, and a little for the way. */
    private static final Duration SETTLING = PERIOD.multipliedBy(3).plusSeconds(2 + 5 + 8);

    @SeededTest(seeds = 15)
    @Tag("proof")
    void leavesCorrectListsAtRest(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "churn"));
        boolean isReconnecting = rng.chance(0.5);
        Classroom classroom = new Classroom(seed, 1 + rng.below(5), 25).inBytes();
        classroom
                .with(
                        rng.chance(0.5)
                                ? new Attachment(Rule.UNIFORM, 3, 0, 4)
                                : new Attachment(Rule.PREFERENTIAL, 3, 0, 4))
                .with(new GossipWorkload(
                        6, Duration.ofSeconds(20), Duration.ZERO, GossipWorkload.Order.SLEEP_THEN_SEND))
                .withLivenessEvery(PERIOD)
                .reconnecting(isReconnecting);
        Duration end = classroom.settled().plusSeconds(100);
        for (Address victim : rng.shuffled(classroom.peers()).subList(0, 12)) {
            Duration crash = rng.between(classroom.settled(), end);
            classroom.crash(crash, victim);
            if (rng.chance(0.6)) {
                classroom.restart(rng.between(crash.plusMillis(1), crash.plusSeconds(50)), victim, rng.chance(0.5));
            }
        }
        GossipChecks.DeadReported reported = classroom.deadReported();
        Failures detections = classroom.listen(new Failures());
        Condition falseDeaths = classroom.listen(
                GossipChecks.noFalseDeaths(detections, classroom.listen(new MissedReplies(detections))));
        Condition duplicates =
                classroom.listen(GossipChecks.noDuplicateDelivery(classroom.listen(new Deliveries()), true));
        Overlay overlay = classroom.overlay();
        SeedLists lists = classroom.listen(new SeedLists(classroom.overlay()));
        GossipChecks.SeedsKnow seedsKnow = new GossipChecks.SeedsKnow(lists);
        RecordedEvents events = classroom.listen(new RecordedEvents());

        var simulation = classroom.build();
        simulation.runUntil(end.plusSeconds(50).plus(SETTLING));
        int factsThen =
                events.observations(GossipObservation.DeclaredDead.class).size();
        simulation.runUntil(end.plusSeconds(150).plus(SETTLING));

        assertAll(
                () -> assertTrue(reported.holds(), reported::explanation),
                () -> assertTrue(falseDeaths.holds(), falseDeaths::explanation),
                () -> assertTrue(duplicates.holds(), duplicates::explanation),
                () -> assertTrue(seedsKnow.holds(), seedsKnow::explanation),
                () -> assertEquals(2 * overlay.edges().value().getAsDouble(), (double)
                        lists.compare().degreeSum()),
                () -> assertEquals(
                        factsThen,
                        events.observations(GossipObservation.DeclaredDead.class)
                                .size(),
                        "nothing changes any more"),
                () -> assertTrue(!isReconnecting || overlay.components().value().getAsDouble() == 1, "one component"),
                () -> assertTrue(factsThen > 0, "somebody died"));
    }
}
