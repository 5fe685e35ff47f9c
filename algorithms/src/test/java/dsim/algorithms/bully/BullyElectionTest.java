package dsim.algorithms.bully;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.startingAfter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.bully.BullyElection.Timer;
import dsim.algorithms.bully.BullyMessage.Coordinator;
import dsim.algorithms.bully.BullyMessage.Election;
import dsim.algorithms.bully.BullyMessage.Ok;
import dsim.algorithms.bully.BullyMessage.Probe;
import dsim.algorithms.bully.BullyMessage.ProbeAnswer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.Electorates;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.protocol.Strangers.IdentitiesDiffer;
import dsim.codec.Transport;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Persisted;
import dsim.testkit.RecordingContext.Effect.Sent;
import dsim.testkit.RecordingContext.Effect.TimerCancelled;
import dsim.testkit.RecordingContext.Effect.TimerSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One Bully node alone: the third of five. */
class BullyElectionTest {

    private static final ProcessId THREE = ProcessId.of(3);
    private static final ProcessId FOUR = ProcessId.of(4);
    private static final ProcessId FIVE = ProcessId.of(5);

    private static final Duration ANSWER = Duration.ofMillis(1500);
    private static final Duration COORDINATOR = Duration.ofSeconds(3);
    private static final Duration PROBE = Duration.ofSeconds(1);

    /** An address that no member has: answers may have to go to a conversation. */
    private static final Address CONVERSATION = Address.of("p1", 49152);

    private final RecordingContext<BullyMessage, Timer> context = new RecordingContext<>(p(3));
    private BullyElection node = node(3, config(InitialLeader.HIGHEST), context);

    private static Bully.Config config(InitialLeader initialLeader) {
        return new Bully.Config(
                ANSWER, Optional.of(COORDINATOR), Optional.of(PROBE), initialLeader, USUAL, Bully.Config.Bug.NONE);
    }

    private static BullyElection node(int k, Bully.Config config, Context<BullyMessage, Timer> context) {
        return new BullyElection(ProcessId.of(k), electorate(5), config, context);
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
        startElecting();
        node.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));
        context.take();
    }

    @Test
    void followsTheHighestNodeAtStartIfConfigured() {
        node.onStart();

        assertEquals(
                List.of(
                        new Persisted(THREE),
                        new Noted(new Joined(THREE, IdOrder.LARGEST)),
                        new Noted(new AcceptedLeader(FIVE)),
                        new TimerSet(Timer.NEXT_PROBE, PROBE)),
                context.take());
    }

    @Test
    void asksAllHigherNodesAtStartWithoutALeader() {
        node = node(3, config(InitialLeader.NONE), context);

        node.onStart();

        assertEquals(
                List.of(
                        new Persisted(THREE),
                        new Noted(new Joined(THREE, IdOrder.LARGEST)),
                        new Noted(new ElectionStarted()),
                        new Sent(p(4), new Election()),
                        new Sent(p(5), new Election()),
                        new TimerSet(Timer.ANSWER_TIMEOUT, ANSWER)),
                context.take());
    }

    @Test
    void electsAfterACrash() {
        startFollowingFive();
        RecordingContext<BullyMessage, Timer> nextLife = context.afterCrash();

        node(3, config(InitialLeader.HIGHEST), nextLife).onStart();

        assertEquals(
                List.of(new Sent(p(4), new Election()), new Sent(p(5), new Election())), nextLife.take(Sent.class));
    }

    @Test
    void waitsForOthersAfterACrashIfConfigured() {
        ElectionOptions waits =
                new ElectionOptions(false, IdOrder.LARGEST, Transport.Kind.DATAGRAM, false, Optional.empty());
        Bully.Config silent = new Bully.Config(
                ANSWER, Optional.of(COORDINATOR), Optional.of(PROBE), InitialLeader.NONE, waits, Bully.Config.Bug.NONE);

        node(3, silent, context).onStart();

        assertEquals(List.of(new Persisted(THREE), new Noted(new Joined(THREE, IdOrder.LARGEST))), context.take());
    }

    @Test
    void electsAtARequestOfAClient() {
        startFollowingFive();

        node.onMessage(p(1), new StartElection());

        assertEquals(
                List.of(
                        new Noted(new LeaderLost(FIVE)),
                        new Noted(new ElectionStarted()),
                        new Sent(p(4), new Election()),
                        new Sent(p(5), new Election()),
                        new TimerCancelled(Timer.NEXT_PROBE),
                        new TimerSet(Timer.ANSWER_TIMEOUT, ANSWER)),
                context.take());
    }

    @Test
    void answersAnElectionAndHoldsItsOwn() {
        startFollowingFive();

        node.onMessage(CONVERSATION, new Election());

        assertEquals(
                List.of(
                        new Sent(CONVERSATION, new Ok()),
                        new Noted(new ElectionStarted()),
                        new Sent(p(4), new Election()),
                        new Sent(p(5), new Election()),
                        new TimerCancelled(Timer.NEXT_PROBE),
                        new TimerSet(Timer.ANSWER_TIMEOUT, ANSWER)),
                context.take());
    }

    @Test
    void holdsItsOwnElectionOnlyOnce() {
        startElecting();

        node.onMessage(p(1), new Election());
        node.onMessage(p(2), new Election());

        assertEquals(List.of(new Sent(p(1), new Ok()), new Sent(p(2), new Ok())), context.take());
    }

    @Test
    void onlyAnswersElectionsWhileItWaitsForTheAnnouncement() {
        startElecting();
        node.onMessage(p(4), new Ok());
        context.take();

        node.onMessage(p(2), new Election());

        assertEquals(List.of(new Sent(p(2), new Ok())), context.take());
    }

    @Test
    void onlyAnswersAnElectionThatCrossedTheAnnouncement() {
        startFollowingFive();
        node.onMessage(p(5), new Coordinator(FIVE));
        context.take();

        node.onMessage(p(2), new Election());

        assertEquals(List.of(new Sent(p(2), new Ok())), context.take());
        node.onTimer(context.runOut(Timer.GRACE_PERIOD));
        node.onMessage(p(2), new Election());
        assertEquals(
                List.of(new Sent(p(2), new Ok()), new Sent(p(4), new Election()), new Sent(p(5), new Election())),
                context.take(Sent.class));
    }

    @Test
    void leadsWhenNoHigherNodeAnswers() {
        startElecting();

        node.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));

        assertEquals(
                List.of(
                        new Noted(new BecameLeader(THREE)),
                        new Sent(p(1), new Coordinator(THREE)),
                        new Sent(p(2), new Coordinator(THREE)),
                        new Sent(p(4), new Coordinator(THREE)),
                        new Sent(p(5), new Coordinator(THREE)),
                        new TimerSet(Timer.GRACE_PERIOD, ANSWER)),
                context.take());
    }

    @Test
    void leadsAtOnceIfItIsTheHighestNode() {
        RecordingContext<BullyMessage, Timer> top = new RecordingContext<>(p(5));

        node(5, config(InitialLeader.NONE), top).onStart();

        assertEquals(
                List.of(
                        new Persisted(FIVE),
                        new Noted(new Joined(FIVE, IdOrder.LARGEST)),
                        new Noted(new ElectionStarted()),
                        new Noted(new BecameLeader(FIVE)),
                        new Sent(p(1), new Coordinator(FIVE)),
                        new Sent(p(2), new Coordinator(FIVE)),
                        new Sent(p(3), new Coordinator(FIVE)),
                        new Sent(p(4), new Coordinator(FIVE)),
                        new TimerSet(Timer.GRACE_PERIOD, ANSWER)),
                top.take());
    }

    @Test
    void waitsForTheAnnouncementWhenAHigherNodeAnswers() {
        startElecting();

        node.onMessage(p(4), new Ok());
        node.onMessage(p(5), new Ok());

        assertEquals(
                List.of(new TimerCancelled(Timer.ANSWER_TIMEOUT), new TimerSet(Timer.COORDINATOR_TIMEOUT, COORDINATOR)),
                context.take());
    }

    @Test
    void repeatsAnElectionWithoutAnAnnouncement() {
        startElecting();
        node.onMessage(p(4), new Ok());
        context.take();

        node.onTimer(context.runOut(Timer.COORDINATOR_TIMEOUT));

        assertEquals(
                List.of(
                        new Noted(new ElectionRestarted()),
                        new Sent(p(4), new Election()),
                        new Sent(p(5), new Election()),
                        new TimerSet(Timer.ANSWER_TIMEOUT, ANSWER)),
                context.take());
    }

    @Test
    void followsAHigherNodeThatAnnouncesItself() {
        startElecting();

        node.onMessage(p(4), new Coordinator(FOUR));

        assertEquals(
                List.of(
                        new Noted(new AcceptedLeader(FOUR)),
                        new TimerCancelled(Timer.ANSWER_TIMEOUT),
                        new TimerSet(Timer.GRACE_PERIOD, ANSWER)),
                context.take());
    }

    @Test
    void ignoresAnUnexpectedAnswer() {
        startFollowingFive();

        node.onMessage(p(4), new Ok());
        node.onMessage(p(5), new ProbeAnswer());
        node.onMessage(p(3), new Coordinator(THREE));

        assertEquals(List.of(), context.take());
    }

    @Test
    void answersAnAnnouncementOfALowerNodeWithAnElection() {
        startFollowingFive();

        node.onMessage(p(2), new Coordinator(ProcessId.of(2)));

        assertEquals(List.of(new Sent(p(4), new Election()), new Sent(p(5), new Election())), context.take(Sent.class));
    }

    @Test
    void ignoresAnAnnouncementOfALowerNodeDuringAnElection() {
        startElecting();

        node.onMessage(p(2), new Coordinator(ProcessId.of(2)));

        assertEquals(List.of(), context.take());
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

        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        node.onMessage(p(5), new ProbeAnswer());

        assertEquals(
                List.of(
                        new Sent(p(5), new Probe()),
                        new TimerSet(Timer.PROBE_TIMEOUT, ANSWER),
                        new TimerCancelled(Timer.PROBE_TIMEOUT),
                        new TimerSet(Timer.NEXT_PROBE, PROBE)),
                context.take());
    }

    @Test
    void electsWhenItsLeaderAnswersNoProbe() {
        startFollowingFive();
        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        context.take();

        node.onTimer(context.runOut(Timer.PROBE_TIMEOUT));

        assertEquals(
                List.of(
                        new Noted(new LeaderLost(FIVE)),
                        new Noted(new ElectionStarted()),
                        new Sent(p(4), new Election()),
                        new Sent(p(5), new Election()),
                        new TimerSet(Timer.ANSWER_TIMEOUT, ANSWER)),
                context.take());
    }

    @Test
    void probesHigherNodesWhileItLeads() {
        startLeading();
        node.onTimer(context.runOut(Timer.GRACE_PERIOD));
        context.take();

        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        node.onTimer(context.runOut(Timer.PROBE_TIMEOUT));

        assertEquals(
                List.of(
                        new Sent(p(4), new Probe()),
                        new Sent(p(5), new Probe()),
                        new TimerSet(Timer.PROBE_TIMEOUT, ANSWER),
                        new TimerSet(Timer.NEXT_PROBE, PROBE)),
                context.take());
    }

    @Test
    void electsWhenAHigherLeaderAnswersItsProbe() {
        startLeading();
        node.onTimer(context.runOut(Timer.GRACE_PERIOD));
        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        context.take();

        node.onMessage(p(5), new ProbeAnswer());

        assertEquals(List.of(new Noted(new ElectionStarted())), context.take(Noted.class));
        assertEquals(ImmutableMap.of(Timer.ANSWER_TIMEOUT, ANSWER), context.timers());
    }

    @Test
    void setsNoTimerWithoutProbes() {
        Bully.Config quiet = new Bully.Config(
                ANSWER,
                Optional.of(COORDINATOR),
                Optional.empty(),
                InitialLeader.HIGHEST,
                USUAL,
                Bully.Config.Bug.NONE);

        node(3, quiet, context).onStart();

        assertEquals(ImmutableMap.of(), context.timers());
    }

    @Test
    void setsNoTimerAsTheHighestLeader() {
        RecordingContext<BullyMessage, Timer> top = new RecordingContext<>(p(5));

        node(5, config(InitialLeader.HIGHEST), top).onStart();

        assertEquals(ImmutableMap.of(), top.timers());
    }

    @ParameterizedTest
    @EnumSource
    void leadsAtOnceWhenAllHigherNodesAreDisconnected(DisconnectReason why) {
        startElecting();

        node.onDisconnect(p(5), why);
        assertEquals(List.of(), context.take());
        node.onDisconnect(p(4), why);

        assertEquals(List.of(new Noted(new BecameLeader(THREE))), context.take(Noted.class));
    }

    @Test
    void countsADisconnectedNodeOnce() {
        startElecting();

        node.onDisconnect(p(5), DisconnectReason.RESET);
        node.onDisconnect(p(5), DisconnectReason.REFUSED);
        node.onDisconnect(p(1), DisconnectReason.REFUSED);

        assertEquals(List.of(), context.take());
    }

    @Test
    void forgetsDisconnectedNodesOfAnEarlierElection() {
        startElecting();
        node.onDisconnect(p(5), DisconnectReason.REFUSED);
        node.onMessage(p(4), new Ok());
        node.onTimer(context.runOut(Timer.COORDINATOR_TIMEOUT));
        context.take();

        node.onDisconnect(p(4), DisconnectReason.REFUSED);

        assertEquals(List.of(), context.take());
    }

    @Test
    void electsWhenAProbedLeaderDisconnects() {
        startFollowingFive();
        node.onDisconnect(p(5), DisconnectReason.RESET);
        assertEquals(List.of(), context.take());
        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        context.take();

        node.onDisconnect(p(5), DisconnectReason.REFUSED);

        assertEquals(
                List.of(new Noted(new LeaderLost(FIVE)), new Noted(new ElectionStarted())), context.take(Noted.class));
    }

    @Test
    void keepsLeadingWhenProbedHigherNodesDisconnect() {
        startLeading();
        node.onTimer(context.runOut(Timer.GRACE_PERIOD));
        node.onTimer(context.runOut(Timer.NEXT_PROBE));
        context.take();

        node.onDisconnect(p(4), DisconnectReason.REFUSED);
        node.onDisconnect(p(5), DisconnectReason.REFUSED);

        assertEquals(List.of(), context.take());
    }

    @Test
    void breaksTiesOfDaysBySuId() {
        List<Member> members = List.of(
                new Member(new ProcessId(49, 1000001), p(1)),
                new Member(new ProcessId(49, 1000003), p(2)),
                new Member(new ProcessId(7, 9000000), p(3)));

        assertEquals(List.of(p(2)), askedBy(p(1), IdOrder.LARGEST, members));
        assertEquals(List.of(), askedBy(p(2), IdOrder.LARGEST, members));
        assertEquals(List.of(p(1), p(2)), askedBy(p(3), IdOrder.LARGEST, members));
        assertEquals(List.of(p(3)), askedBy(p(1), IdOrder.SMALLEST, members));
        assertEquals(List.of(p(1), p(3)), askedBy(p(2), IdOrder.SMALLEST, members));
        assertEquals(List.of(), askedBy(p(3), IdOrder.SMALLEST, members));
    }

    private static List<Address> askedBy(Address who, IdOrder order, List<Member> members) {
        RecordingContext<BullyMessage, Timer> alone = new RecordingContext<>(who);
        BullyElection.factory(Electorates.of(order, members), config(InitialLeader.NONE))
                .create(alone)
                .onStart();
        return alone.take(Sent.class).stream()
                .filter(sent -> sent.message() instanceof Election)
                .map(Effect.Sent::to)
                .toList();
    }

    @Test
    void refusesAddressesOutsideTheElectorate() {
        RecordingContext<BullyMessage, Timer> stranger = new RecordingContext<>(p(6));

        assertThrows(
                IllegalArgumentException.class,
                () -> BullyElection.factory(electorate(5), config(InitialLeader.NONE))
                        .create(stranger));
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
        Bully.Config config = new Bully.Config(
                ANSWER,
                Optional.of(COORDINATOR),
                Optional.of(PROBE),
                InitialLeader.NONE,
                ifLate,
                Bully.Config.Bug.NONE);

        new BullyElection(THREE, electorate(5), config, context).onStart();
        RecordingContext<BullyMessage, Timer> nextLife = context.afterCrash();
        new BullyElection(THREE, electorate(5), config, nextLife).onStart();

        assertEquals(List.of(), context.take(Sent.class));
        assertTrue(nextLife.take().contains(new Noted(new ElectionStarted())));
    }

    @Test
    void answersNoElectionOfAProcessThatIsUnlistedOrRanksTheNodesDifferently() {
        startFollowingFive();
        context.addOtherProcesses();

        node.onMessage(p(9), new Election());
        node.onMessage(p(4), new Election());

        assertEquals(List.of(), context.take());
    }

    @Test
    void announcesItselfToAProcessWithOtherIdentitiesAndDoesNotWaitForIt() {
        startLeading();
        context.addOtherProcesses();

        node.onMessage(p(4), new Coordinator(ProcessId.of(9)));
        assertEquals(List.of(new Sent(p(4), new Coordinator(THREE))), context.take(Sent.class));

        node.onMessage(p(1), new StartElection());
        node.onMessage(p(4), new Ok());
        assertEquals(Map.of(Timer.ANSWER_TIMEOUT, ANSWER), context.timers());
    }

    /** Garcia-Molina: a node that comes up holds an election. It cannot know whether the highest node has started yet. */
    @Test
    void electsIfItAndTheHighestNodeStartLate() {
        new BullyElection(THREE, startingAfter(0, 0, 5, 0, 9), config(InitialLeader.HIGHEST), context).onStart();

        assertEquals(List.of(new Sent(p(4), new Election()), new Sent(p(5), new Election())), context.take(Sent.class));
    }

    @Test
    void followsNoUnknownLeaderThatAnotherProcessAnnounces() {
        startFollowingFive();
        context.addOtherProcesses();

        node.onMessage(p(4), new Coordinator(ProcessId.of(9)));

        assertEquals(
                List.of(new Noted(new IdentitiesDiffer(p(4), ImmutableList.of(ProcessId.of(9))))),
                context.take(Noted.class));
    }
}
