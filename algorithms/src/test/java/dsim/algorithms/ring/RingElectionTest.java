package dsim.algorithms.ring;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.startingAfter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.ring.RingElection.Timer;
import dsim.algorithms.ring.RingElection.Timer.AckTimeout;
import dsim.algorithms.ring.RingElection.Timer.CoordinatorTimeout;
import dsim.algorithms.ring.RingElection.Timer.LookAgain;
import dsim.algorithms.ring.RingElection.Timer.NextProbe;
import dsim.algorithms.ring.RingElection.Timer.ProbeTimeout;
import dsim.algorithms.ring.RingMessage.Ack;
import dsim.algorithms.ring.RingMessage.Coordinator;
import dsim.algorithms.ring.RingMessage.Election;
import dsim.algorithms.ring.RingMessage.Probe;
import dsim.algorithms.ring.RingMessage.ProbeAnswer;
import dsim.algorithms.ring.RingMessage.StartElection;
import dsim.codec.Transport;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Persisted;
import dsim.testkit.RecordingContext.Effect.Sent;
import dsim.testkit.RecordingContext.Effect.TimerCancelled;
import dsim.testkit.RecordingContext.Effect.TimerSet;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** One node of a ring alone: the third of five. */
class RingElectionTest {

    private static final ProcessId THREE = ProcessId.of(3);
    private static final ProcessId FIVE = ProcessId.of(5);

    private static final Duration ANSWER = Duration.ofMillis(500);
    private static final Duration COORDINATOR = Duration.ofSeconds(10);
    private static final Duration PROBE = Duration.ofSeconds(1);

    private static final Lap OWN = new Lap(THREE, 1);
    private static final Lap OF_ONE = new Lap(ProcessId.of(1), 1);

    /** An address that no member has: answers may have to go to a conversation. */
    private static final Address CONVERSATION = Address.of("p2", 49152);

    private final RecordingContext<RingMessage, Timer> context = new RecordingContext<>(p(3));
    private RingElection node = new RingElection(THREE, electorate(5), config(InitialLeader.HIGHEST), context);

    private static Ring.Config config(InitialLeader initialLeader) {
        return new Ring.Config(
                ANSWER,
                Optional.of(COORDINATOR),
                Optional.of(PROBE),
                initialLeader,
                USUAL,
                Ring.Config.Bug.NONE,
                /* looksAgain= */ true);
    }

    private static ImmutableList<ProcessId> ids(Integer... numbers) {
        return Arrays.stream(numbers).map(ProcessId::of).collect(ImmutableList.toImmutableList());
    }

    private void startFollowingFive() {
        node.onStart();
        context.take();
    }

    private void startElecting() {
        startFollowingFive();
        node.onMessage(p(1), new StartElection());
        context.take();
    }

    private void startLeading() {
        startFollowingFive();
        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3)));
        node.onMessage(p(1), new Ack(OF_ONE.announcement(), 2));
        context.take();
    }

    @Test
    void followsTheHighestNodeAtStartIfConfigured() {
        node.onStart();

        assertEquals(
                List.of(
                        new Persisted(new Lap(THREE, 0)),
                        new Noted(new Joined(THREE, IdOrder.LARGEST)),
                        new Noted(new AcceptedLeader(FIVE)),
                        new TimerSet(new NextProbe(), PROBE)),
                context.take());
    }

    @Test
    void electsAtStartWithoutALeader() {
        node = new RingElection(THREE, electorate(5), config(InitialLeader.NONE), context);

        node.onStart();

        assertEquals(
                List.of(
                        new Persisted(new Lap(THREE, 0)),
                        new Noted(new Joined(THREE, IdOrder.LARGEST)),
                        new Noted(new ElectionStarted()),
                        new Persisted(OWN),
                        new Sent(p(4), new Election(OWN, ids(3))),
                        new TimerSet(new AckTimeout(OWN), ANSWER),
                        new TimerSet(new CoordinatorTimeout(), COORDINATOR)),
                context.take());
    }

    @Test
    void electsOnceAtARequestOfAClient() {
        startFollowingFive();

        node.onMessage(p(1), new StartElection());
        node.onMessage(p(1), new StartElection());

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void addsItselfAndForwardsAnElection() {
        startFollowingFive();

        node.onMessage(CONVERSATION, new Election(OF_ONE, ids(1, 2)));

        assertEquals(
                List.of(
                        new Sent(p(4), new Election(OF_ONE, ids(1, 2, 3))),
                        new TimerSet(new AckTimeout(OF_ONE), ANSWER),
                        new Sent(CONVERSATION, new Ack(OF_ONE, 1))),
                context.take());
    }

    @Test
    void forwardsADuplicateOnce() {
        startFollowingFive();
        node.onMessage(p(2), new Election(OF_ONE, ids(1, 2)));
        context.take();

        node.onMessage(p(1), new Election(OF_ONE, ids(1)));
        node.onMessage(p(1), new Election(new Lap(ProcessId.of(1), 0), ids(1)));

        assertEquals(
                List.of(new Sent(p(1), new Ack(OF_ONE, 1)), new Sent(p(1), new Ack(new Lap(ProcessId.of(1), 0), 1))),
                context.take());
    }

    @Test
    void forwardsTheElectionsOfSeveralStarters() {
        startElecting();
        Lap ofTwo = new Lap(ProcessId.of(2), 1);

        node.onMessage(p(2), new Election(ofTwo, ids(2)));

        assertEquals(
                List.of(new Sent(p(4), new Election(ofTwo, ids(2, 3))), new Sent(p(2), new Ack(ofTwo, 1))),
                context.take(Sent.class));
    }

    @Test
    void announcesTheHighestNodeOfTheReturnedList() {
        startElecting();
        node.onMessage(p(4), new Ack(OWN, 1));
        context.take();

        node.onMessage(p(2), new Election(OWN, ids(3, 4, 1, 2)));

        assertEquals(
                List.of(
                        new Noted(new AcceptedLeader(ProcessId.of(4))),
                        new TimerCancelled(new CoordinatorTimeout()),
                        new TimerSet(new NextProbe(), PROBE),
                        new Sent(p(4), new Coordinator(OWN.announcement(), ids(3, 4, 1, 2))),
                        new TimerSet(new AckTimeout(OWN.announcement()), ANSWER),
                        new Sent(p(2), new Ack(OWN, 2))),
                context.take());
    }

    @Test
    void endsItsAnnouncementWhenItReturns() {
        startElecting();
        node.onMessage(p(2), new Election(OWN, ids(3, 4, 1, 2)));
        context.take();

        node.onMessage(p(2), new Coordinator(OWN.announcement(), ids(3, 4, 1, 2)));

        assertEquals(List.of(new Sent(p(2), new Ack(OWN.announcement(), 2))), context.take());
    }

    @Test
    void leadsIfItIsTheHighestOfTheList() {
        startFollowingFive();

        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3)));

        assertEquals(List.of(new Noted(new BecameLeader(THREE))), context.take(Noted.class));
    }

    @Test
    void announcesTheLeaderToListedNodesOnly() {
        startFollowingFive();

        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3)));

        assertEquals(
                List.of(
                        new Sent(p(1), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3))),
                        new Sent(p(2), new Ack(OF_ONE.announcement(), 2))),
                context.take(Sent.class));
    }

    @Test
    void skipsSilentNodesUpToItself() {
        startElecting();

        for (int i = 0; i < 5; i++) {
            node.onTimer(context.runOut(new AckTimeout(OWN)));
        }

        Election election = new Election(OWN, ids(3));
        assertEquals(
                List.of(
                        new Sent(p(5), election),
                        new Sent(p(1), election),
                        new Sent(p(2), election),
                        new Sent(p(3), election)),
                context.take(Sent.class));
        assertEquals(
                ImmutableMap.of(new CoordinatorTimeout(), COORDINATOR.minus(ANSWER.multipliedBy(5))), context.timers());
    }

    @Test
    void stopsResendingAfterAnAcknowledgement() {
        startElecting();

        node.onMessage(p(4), new Ack(OWN, 1));

        assertEquals(List.of(new TimerCancelled(new AckTimeout(OWN))), context.take());
        node.onDisconnect(p(4), DisconnectReason.RESET);
        assertEquals(List.of(), context.take());
    }

    @ParameterizedTest
    @EnumSource
    void skipsADisconnectedNodeAtOnce(DisconnectReason why) {
        startElecting();

        node.onDisconnect(p(5), why);
        assertEquals(List.of(), context.take());
        node.onDisconnect(p(4), why);

        assertEquals(
                List.of(
                        new TimerCancelled(new AckTimeout(OWN)),
                        new Sent(p(5), new Election(OWN, ids(3))),
                        new TimerSet(new AckTimeout(OWN), ANSWER)),
                context.take());
    }

    @Test
    void endsTheLapOfACrashedStarter() {
        startFollowingFive();
        node.onMessage(p(1), new Election(OF_ONE, ids(1)));
        context.take();

        node.onMessage(p(5), new Election(OF_ONE, ids(1, 3, 4, 5)));

        assertEquals(
                List.of(
                        new Sent(p(4), new Coordinator(OF_ONE.announcement(), ids(1, 3, 4, 5))),
                        new Sent(p(5), new Ack(OF_ONE, 2))),
                context.take(Sent.class));
    }

    @Test
    void repeatsAnElectionWithoutAnAnnouncement() {
        startElecting();
        node.onMessage(p(4), new Ack(OWN, 1));
        context.take();

        node.onTimer(context.runOut(new CoordinatorTimeout()));

        Lap next = new Lap(THREE, 3);
        assertEquals(
                List.of(
                        new Noted(new ElectionRestarted()),
                        new Persisted(next),
                        new Sent(p(4), new Election(next, ids(3))),
                        new TimerSet(new AckTimeout(next), ANSWER),
                        new TimerSet(new CoordinatorTimeout(), COORDINATOR)),
                context.take());
    }

    @Test
    void continuesTheNumbersOfItsLapsAfterACrash() {
        startElecting();
        RecordingContext<RingMessage, Timer> nextLife = context.afterCrash();

        new RingElection(THREE, electorate(5), config(InitialLeader.HIGHEST), nextLife).onStart();

        Lap next = new Lap(THREE, 3);
        assertEquals(List.of(new Sent(p(4), new Election(next, ids(3)))), nextLife.take(Sent.class));
    }

    @Test
    void learnsTheNumberOfItsLastLapFromAnAcknowledgement() {
        startElecting();

        node.onMessage(p(4), new Ack(OWN, 8));
        node.onTimer(context.runOut(new CoordinatorTimeout()));

        Lap next = new Lap(THREE, 9);
        assertEquals(List.of(new Sent(p(4), new Election(next, ids(3)))), context.take(Sent.class));
    }

    @Test
    void answersProbesOnlyWhenItLeads() {
        startFollowingFive();
        node.onMessage(p(1), new Probe());
        assertEquals(List.of(), context.take());
        startLeading();

        node.onMessage(CONVERSATION, new Probe());

        assertEquals(List.of(new Sent(CONVERSATION, new ProbeAnswer())), context.take());
    }

    @Test
    void probesItsLeaderPeriodically() {
        startFollowingFive();

        node.onTimer(context.runOut(new NextProbe()));
        node.onMessage(p(5), new ProbeAnswer());

        assertEquals(
                List.of(
                        new Sent(p(5), new Probe()),
                        new TimerSet(new ProbeTimeout(), ANSWER),
                        new TimerCancelled(new ProbeTimeout()),
                        new TimerSet(new NextProbe(), PROBE)),
                context.take());
    }

    @Test
    void electsWhenItsLeaderAnswersNoProbe() {
        startFollowingFive();
        node.onTimer(context.runOut(new NextProbe()));
        context.take();

        node.onTimer(context.runOut(new ProbeTimeout()));

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void electsWhenAProbedLeaderDisconnects() {
        startFollowingFive();
        node.onDisconnect(p(5), DisconnectReason.RESET);
        assertEquals(List.of(), context.take());
        node.onTimer(context.runOut(new NextProbe()));
        context.take();

        node.onDisconnect(p(5), DisconnectReason.REFUSED);

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
        assertEquals(
                ImmutableMap.of(new AckTimeout(OWN), ANSWER, new CoordinatorTimeout(), COORDINATOR), context.timers());
    }

    @Test
    void probesHigherNodesWhileItLeads() {
        startLeading();

        node.onTimer(context.runOut(new NextProbe()));
        node.onDisconnect(p(4), DisconnectReason.REFUSED);
        node.onTimer(context.runOut(new ProbeTimeout()));

        assertEquals(
                List.of(
                        new Sent(p(4), new Probe()),
                        new Sent(p(5), new Probe()),
                        new TimerSet(new ProbeTimeout(), ANSWER),
                        new TimerSet(new NextProbe(), PROBE)),
                context.take());
    }

    @Test
    void electsWhenAHigherLeaderAnswersItsProbe() {
        startLeading();
        node.onTimer(context.runOut(new NextProbe()));
        context.take();

        node.onMessage(p(5), new ProbeAnswer());

        assertEquals(List.of(new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void ignoresAnUnexpectedAnswer() {
        startFollowingFive();

        node.onMessage(p(5), new ProbeAnswer());
        node.onMessage(p(4), new Ack(OF_ONE, 1));

        assertEquals(List.of(), context.take());
    }

    @Test
    void refusesAddressesOutsideTheRing() {
        RecordingContext<RingMessage, Timer> stranger = new RecordingContext<>(p(6));

        assertThrows(
                IllegalArgumentException.class,
                () -> RingElection.factory(electorate(5), config(InitialLeader.NONE))
                        .create(stranger));
        assertThrows(
                IllegalArgumentException.class,
                () -> new RingElection(ProcessId.of(6), electorate(5), config(InitialLeader.NONE), stranger));
    }

    @Test
    void asksOtherProcessesForTheirLeaderAtStart() {
        context.addOtherProcesses();

        node.onStart();

        assertEquals(Stream.of(1, 2, 4, 5).map(k -> new Sent(p(k), new Probe())).toList(), context.take(Sent.class));
    }

    @Test
    void electsOnlyAfterARestartIfItIsToElectWhenLate() {
        ElectionOptions ifLate =
                new ElectionOptions(false, IdOrder.LARGEST, Transport.Kind.DATAGRAM, true, Optional.empty());
        Ring.Config config = new Ring.Config(
                ANSWER,
                Optional.of(COORDINATOR),
                Optional.of(PROBE),
                InitialLeader.NONE,
                ifLate,
                Ring.Config.Bug.NONE,
                /* looksAgain= */ true);

        new RingElection(THREE, electorate(5), config, context).onStart();
        RecordingContext<RingMessage, Timer> nextLife = context.afterCrash();
        new RingElection(THREE, electorate(5), config, nextLife).onStart();

        assertEquals(List.of(), context.take(Sent.class));
        assertTrue(nextLife.take().contains(new Noted(new ElectionStarted())));
    }

    @Test
    void electsAgainIfAHigherNodeHasReturnedSinceItsVote() {
        startFollowingFive();
        node.onMessage(p(2), new Election(OF_ONE, ids(1, 2)));
        node.onMessage(p(2), new Election(new Lap(FIVE, 1), ids(5, 1, 2)));

        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3, 4)));

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void acceptsTheWinnerOfItsLapIfTheHigherNodeWasLastHeardBeforeThatLap() {
        startFollowingFive();
        node.onMessage(p(2), new Election(new Lap(FIVE, 1), ids(5, 1, 2)));
        node.onMessage(p(1), new StartElection());
        context.take();

        node.onMessage(p(2), new Election(OWN, ids(3, 4, 1, 2)));

        assertEquals(List.of(new Noted(new AcceptedLeader(ProcessId.of(4)))), context.take(Noted.class));
    }

    @Test
    void forwardsNoLapThatListsAnUnknownNode() {
        startFollowingFive();
        context.addOtherProcesses();

        node.onMessage(p(2), new Election(OF_ONE, ids(1, 9, 2)));
        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 9, 2, 3)));

        assertEquals(List.of(), context.take(Sent.class));
    }

    /** Laps may overtake each other. Node 5 has won after this node's vote, so the older lap's winner is out of date. */
    @Test
    void electsAgainIfAnOlderLapAnnouncesALowerWinner() {
        startFollowingFive();
        node.onMessage(p(2), new Election(OF_ONE, ids(1, 2)));
        node.onMessage(p(2), new Coordinator(new Lap(ProcessId.of(2), 2), ids(2, 3, 4, 5, 1)));
        context.take();

        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3, 4)));

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void electsIfItAndTheHighestNodeStartLate() {
        new RingElection(THREE, startingAfter(0, 0, 5, 0, 9), config(InitialLeader.HIGHEST), context).onStart();

        assertEquals(List.of(new Sent(p(4), new Election(OWN, ids(3)))), context.take(Sent.class));
    }

    @ParameterizedTest
    @CsvSource({"NONE, 5", "NO_SKIP, 4"})
    void skipsASilentNodeInTheSecondLapOnlyWithoutTheBug(Ring.Config.Bug bug, int lastReceiver) {
        node = new RingElection(
                THREE,
                electorate(5),
                new Ring.Config(
                        ANSWER,
                        Optional.of(COORDINATOR),
                        Optional.empty(),
                        InitialLeader.HIGHEST,
                        USUAL,
                        bug,
                        /* looksAgain= */ true),
                context);
        startFollowingFive();
        Lap announcing = OF_ONE.announcement();
        Lap collecting = new Lap(ProcessId.of(2), 1);

        node.onMessage(p(2), new Coordinator(announcing, ids(1, 2, 3, 4, 5)));
        node.onTimer(context.runOut(new AckTimeout(announcing)));
        assertEquals(p(lastReceiver), lastReceiverOf(Coordinator.class));

        node.onMessage(p(2), new Election(collecting, ids(2)));
        node.onTimer(context.runOut(new AckTimeout(collecting)));
        assertEquals(p(5), lastReceiverOf(Election.class));
    }

    private Address lastReceiverOf(Class<? extends RingMessage> type) {
        return Iterables.getLast(Iterables.filter(context.take(Sent.class), sent -> type.isInstance(sent.message())))
                .to();
    }

    /** The process has started after the election, and does not elect by itself. */
    private void startWithoutALeader() {
        ElectionOptions quiet =
                new ElectionOptions(false, IdOrder.LARGEST, Transport.Kind.DATAGRAM, false, Optional.empty());
        node = new RingElection(
                THREE,
                electorate(5),
                new Ring.Config(
                        ANSWER,
                        Optional.of(COORDINATOR),
                        Optional.of(PROBE),
                        InitialLeader.NONE,
                        quiet,
                        Ring.Config.Bug.NONE,
                        /* looksAgain= */ true),
                context);
        context.addOtherProcesses();
        node.onStart();
        context.take();
    }

    @Test
    void asksForTheLeaderAgainUntilItHearsAnAnnouncement() {
        startWithoutALeader();

        node.onTimer(context.runOut(new LookAgain()));
        assertEquals(Stream.of(1, 2, 4, 5).map(k -> new Sent(p(k), new Probe())).toList(), context.take(Sent.class));

        node.onMessage(p(2), new Coordinator(OF_ONE.announcement(), ids(1, 2, 3, 4, 5)));
        context.take();
        node.onTimer(context.runOut(new LookAgain()));
        assertEquals(List.of(), context.take());
    }

    @Test
    void doesNotAskForTheLeaderDuringItsOwnElection() {
        startWithoutALeader();
        node.onMessage(p(1), new StartElection());
        context.take();

        node.onTimer(context.runOut(new LookAgain()));

        assertEquals(List.of(), context.take());
    }

    @Test
    void followsNoProcessWithOtherIdentitiesThatClaimsToLead() {
        startWithoutALeader();
        node.onMessage(p(5), new Election(new Lap(ProcessId.of(9), 1), ids(9)));
        context.take();

        node.onMessage(p(5), new ProbeAnswer());
        assertEquals(List.of(), context.take());

        node.onMessage(p(4), new ProbeAnswer());
        assertEquals(List.of(new Noted(new AcceptedLeader(ProcessId.of(4)))), context.take(Noted.class));
    }

    @Test
    void answersNoProbeOfAnUnlistedProcess() {
        startLeading();
        context.addOtherProcesses();

        node.onMessage(p(9), new Probe());

        assertEquals(List.of(), context.take());
    }

    /** The other process notices its mistake only if a lap shows it the right identities. */
    @Test
    void electsAsTheLeaderWhenAProcessUsesOtherIdentities() {
        startLeading();
        context.addOtherProcesses();

        node.onMessage(p(2), new Election(new Lap(ProcessId.of(9), 1), ids(9)));

        assertEquals(List.of(new Sent(p(4), new Election(OWN, ids(3)))), context.take(Sent.class));
    }

    /** Otherwise a process with the opposite order would take this node for a dead leader, and elect for ever. */
    @Test
    void answersTheProbesOfAProcessWithTheOppositeOrder() {
        RecordingContext<RingMessage, Timer> other = new RecordingContext<>(p(1));
        other.setProcessBase(1000);
        context.setProcessBase(2000);
        new RingElection(FIVE, electorate(IdOrder.SMALLEST, 5), config(InitialLeader.HIGHEST), other).onStart();
        startFollowingFive();
        other.take(Sent.class).stream()
                .filter(sent -> sent.to().equals(p(3)))
                .forEach(sent -> node.onMessage(p(1), (RingMessage) sent.message()));
        context.take();

        node.onMessage(p(1), new Probe());
        node.onMessage(p(2), new Probe());

        assertEquals(List.of(new Sent(p(1), new ProbeAnswer())), context.take(Sent.class));
    }
}
