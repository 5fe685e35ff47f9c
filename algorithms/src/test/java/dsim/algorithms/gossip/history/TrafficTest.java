package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.Dissemination.Strategy;
import dsim.algorithms.gossip.protocol.GossipMessage.DeadNode;
import dsim.algorithms.gossip.protocol.GossipMessage.LivenessReply;
import dsim.algorithms.gossip.protocol.GossipMessage.LivenessRequest;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerList;
import dsim.algorithms.gossip.protocol.GossipMessage.Register;
import dsim.algorithms.gossip.protocol.GossipMessage.Rumour;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.GossipWorkload;
import dsim.random.Seed;
import dsim.testkit.SeededTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the network costs, to the message. Oracle: the identities of counting, on any overlay that is connected and at rest. */
class TrafficTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofSeconds(13);

    private static Classroom classroom(Seed seed, int peers) {
        Classroom classroom = new Classroom(seed, 3, peers);
        return classroom.with(new Attachment(Rule.UNIFORM, 2, 0, 4));
    }

    @SeededTest(seeds = 5)
    void isTwoCopiesPerLinkIfFloodsReturnToTheSender(Seed seed) {
        Classroom classroom = classroom(seed, 60);
        Overlay overlay = classroom.overlay();
        RecordedEvents events = classroom.listen(new RecordedEvents());

        classroom
                .with(Classroom.dissemination(Strategy.FLOOD_BACK, 0))
                .say(classroom.settled())
                .run();

        assertEquals(2 * overlay.edges().value().getAsDouble(), events.sent(Rumour.class));
    }

    @SeededTest(seeds = 5)
    void isOneCopyLessForEachPeerReachedByAFlood(Seed seed) {
        Classroom classroom = classroom(seed, 60);
        Overlay overlay = classroom.overlay();
        Deliveries deliveries = classroom.listen(new Deliveries());
        RecordedEvents events = classroom.listen(new RecordedEvents());

        classroom.say(classroom.settled()).run();

        assertEquals(1, deliveries.coverage().value().getAsDouble());
        assertEquals(2 * overlay.edges().value().getAsDouble() - (60 - 1), events.sent(Rumour.class));
    }

    @SeededTest(seeds = 5)
    void isFourLivenessMessagesPerLinkAndPeriod(Seed seed) {
        Classroom classroom = classroom(seed, 40);
        Overlay overlay = classroom.overlay();
        RecordedEvents events = classroom.listen(new RecordedEvents());
        classroom.withLivenessEvery(PERIOD);

        classroom
                .build()
                .runUntil(classroom.settled().plus(PERIOD.multipliedBy(5)).minus(SECOND.multipliedBy(5)));
        long early = events.sent(LivenessRequest.class);
        RecordedEvents again = classroom.listen(new RecordedEvents());
        classroom
                .build()
                .runUntil(classroom.settled().plus(PERIOD.multipliedBy(6)).minus(SECOND.multipliedBy(5)));

        assertAll(
                () -> assertEquals(
                        2 * overlay.edges().value().getAsDouble(),
                        again.sent(LivenessRequest.class) - early,
                        "one period more"),
                () -> assertEquals(again.sent(LivenessRequest.class), again.sent(LivenessReply.class)));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "7, 4"})
    void isAQuorumOfRequestsAndListsPerJoin(int seeds, int quorum) {
        Classroom classroom = new Classroom(Seed.of(seeds), seeds, 30);
        RecordedEvents events = classroom.listen(new RecordedEvents());

        classroom.run();

        assertEquals(quorum, classroom.config().bootstrap().quorum());
        assertEquals(30L * quorum, events.sent(Register.class));
        assertEquals(30L * quorum, events.sent(PeerList.class));
    }

    @SeededTest(seeds = 5)
    void isOneReportPerNeighbourAndSeedAfterACrash(Seed seed) {
        Classroom classroom = classroom(seed, 40);

        Overlay after = classroom.overlay();
        SeedLists lists = classroom.listen(new SeedLists(classroom.overlay()));
        GossipChecks.DeadReported reported = classroom.deadReported();
        RecordedEvents events = classroom.listen(new RecordedEvents());
        Address victim = classroom.peers().get(2);
        classroom.withLivenessEvery(PERIOD);

        Classroom alike = classroom(seed, 40);
        Overlay before = alike.overlay();
        alike.run();
        classroom
                .crash(classroom.settled(), victim)
                .build()
                .runUntil(classroom.settled().plusSeconds(60));

        double degree =
                before.edges().value().getAsDouble() - after.edges().value().getAsDouble();
        int quorum = classroom.config().bootstrap().quorum();
        List<Address> removing = events.observations(GossipObservation.Removed.class).stream()
                .map(event -> event.node())
                .toList();
        assertAll(
                () -> assertEquals(
                        degree,
                        events.observations(GossipObservation.DeclaredDead.class)
                                .size()),
                () -> assertEquals(degree * quorum, events.sent(DeadNode.class)),
                () -> assertEquals(removing.stream().distinct().toList(), removing, "each seed removes it once"),
                () -> assertEquals(true, reported.holds(), reported::explanation),
                () -> assertEquals(0, lists.compare().wrong()),
                () -> assertEquals(2 * after.edges().value().getAsDouble(), (double)
                        lists.compare().degreeSum()));
    }

    @ParameterizedTest
    @CsvSource({"SEND_THEN_SLEEP, 0", "SLEEP_THEN_SEND, 5"})
    void isTenMessagesPerPeerFiveSecondsApart(GossipWorkload.Order order, int first) {
        Classroom classroom = new Classroom(Seed.of(1), 1, 1);
        RecordedEvents events = classroom.listen(new RecordedEvents());
        GossipWorkload chatter = new GossipWorkload(10, Duration.ofSeconds(5), Duration.ZERO, order);

        classroom.with(chatter).run();

        long joined = events.observations(GossipObservation.Joined.class).get(0).timeNanos();
        List<Long> expected = IntStream.range(0, 10)
                .mapToObj(i -> Duration.ofSeconds(first + 5L * i).toNanos())
                .toList();
        assertEquals(
                expected,
                events.observations(Originated.class).stream()
                        .map(event -> event.timeNanos() - joined)
                        .toList());
    }
}
