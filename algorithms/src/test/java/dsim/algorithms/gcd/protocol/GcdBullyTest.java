package dsim.algorithms.gcd.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.algorithm.Range;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBully.Timer;
import dsim.algorithms.gcd.protocol.GcdObservation.FailureFeigned;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Greeting;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.Join;
import dsim.algorithms.gcd.protocol.GroupMessage.Members;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import dsim.algorithms.gcd.protocol.GroupMessage.Probe;
import dsim.algorithms.gcd.protocol.GroupMessage.ProbeAnswer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.Collections;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each message and each wait of one member alone, between one below and one above it. */
public class GcdBullyTest {

    private static final Address GCD = at(23600);
    private static final Address CALLER = at(40000);
    private static final ProcessId LOW = new ProcessId(49, 1000001);
    private static final ProcessId SELF = new ProcessId(149, 1000003);
    private static final ProcessId MIDDLE = new ProcessId(200, 1000250);
    private static final ProcessId HIGH = new ProcessId(299, 1000002);
    private static final ImmutableMap<ProcessId, Address> GROUP = ImmutableMap.of(LOW, at(1), HIGH, at(3), SELF, at(2));

    private static final ImmutableMap<ProcessId, Address> FOUR =
            ImmutableMap.of(LOW, at(1), MIDDLE, at(4), HIGH, at(3), SELF, at(2));

    private final RecordingContext<GroupMessage, Timer> context = new RecordingContext<>(at(2));

    private static Address at(int port) {
        return Address.of("127.0.0.1", port);
    }

    public static GcdBullyConfig config(IdOrder order, boolean feigns) {
        return config(order, feigns, Dialect.F22);
    }

    private static GcdBullyConfig config(IdOrder order, boolean feigns, Dialect dialect) {
        return new GcdBullyConfig(
                GCD,
                order,
                Duration.ofSeconds(2),
                Duration.ofSeconds(4),
                Duration.ofSeconds(1),
                Optional.of(Range.just(Duration.ofSeconds(1))),
                feigns,
                0,
                true,
                true,
                true,
                Optional.empty(),
                Formats.published(dialect, 4));
    }

    private GcdBully started(IdOrder order) {
        GcdBully member = new GcdBully(SELF, config(order, false), context);
        member.onStart();
        return member;
    }

    private GcdBully joined() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(GCD, new Members(GROUP));
        return member;
    }

    private GcdBully follower() {
        GcdBully member = joined();
        member.onMessage(CALLER, announced(HIGH));
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        context.take();
        return member;
    }

    private static Coordinator announced(ProcessId leader) {
        return new Coordinator(Optional.of(leader), Optional.empty(), ImmutableMap.of(), Optional.empty());
    }

    private ImmutableList<Sent> sent() {
        return context.take(Sent.class);
    }

    private ImmutableList<Observation> noted() {
        return context.take(Noted.class).stream().map(Noted::fact).collect(ImmutableList.toImmutableList());
    }

    @Test
    void announcesItselfAgainToAMemberThatJoinsJustAfterItHasWon() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(GCD, new Members(ImmutableMap.of(SELF, at(2))));
        context.take();
        Election election = new Election(
                Optional.empty(), Optional.empty(), ImmutableMap.of(LOW, at(1), SELF, at(2)), Optional.empty());

        member.onMessage(CALLER, election);
        member.onMessage(CALLER, election);

        assertEquals(
                ImmutableList.of("Ok " + CALLER, "Coordinator " + at(1), "Ok " + CALLER),
                sent().stream()
                        .map(each -> each.message().getClass().getSimpleName() + " " + each.to())
                        .toList());
    }

    private static Sent asked(ProcessId who) {
        return new Sent(
                GROUP.getOrDefault(who, GCD),
                new Election(Optional.of(SELF), Optional.of(who), GROUP, Optional.empty()));
    }

    @Test
    void joinsWithItsIdentityAndAddress() {
        started(IdOrder.LARGEST);

        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2)))), sent());
    }

    @Test
    void sendsElectionToHigherMembersOnly() {
        joined();

        assertEquals(ImmutableList.of(asked(HIGH)), sent().subList(1, 2));
        assertEquals(ImmutableMap.of(Timer.ANSWER_TIMEOUT, Duration.ofSeconds(2)), context.timers());
    }

    @Test
    void sendsElectionToLowerMembersWhereTheSmallestWins() {
        GcdBully member = started(IdOrder.SMALLEST);
        member.onMessage(GCD, new Members(GROUP));

        assertEquals(ImmutableList.of(asked(LOW)), sent().subList(1, 2));
    }

    @Test
    void leadsAndAnnouncesItselfIfNoMemberAnswers() {
        GcdBully member = joined();
        context.take();

        member.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));

        ImmutableMap<ProcessId, Address> led = ImmutableMap.of(LOW, at(1), SELF, at(2));
        assertEquals(
                ImmutableList.of(
                        new Sent(at(1), new Coordinator(Optional.of(SELF), Optional.of(LOW), led, Optional.empty())),
                        new Sent(at(3), new Coordinator(Optional.of(SELF), Optional.of(HIGH), led, Optional.empty()))),
                sent());
    }

    @Test
    void doesNotWaitForAMemberThatRefusesTheConnection() {
        GcdBully member = joined();
        context.take();

        member.onDisconnect(at(3), DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(new BecameLeader(SELF)), noted());
    }

    @Test
    void repeatsTheElectionIfNoAnnouncementFollowsAnOk() {
        GcdBully member = joined();
        context.take();

        member.onMessage(at(3), new Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertEquals(ImmutableMap.of(Timer.COORDINATOR_TIMEOUT, Duration.ofSeconds(4)), context.timers());
        member.onTimer(context.runOut(Timer.COORDINATOR_TIMEOUT));
        assertEquals(ImmutableList.of(asked(HIGH)), sent());
    }

    @Test
    void answersAnElectionWithItsMembersAndHoldsItsOwn() {
        GcdBully member = follower();

        member.onMessage(
                CALLER,
                new Election(Optional.empty(), Optional.empty(), ImmutableMap.of(LOW, at(1)), Optional.empty()));

        assertEquals(
                ImmutableList.of(new Sent(CALLER, new Ok(Optional.of(SELF), GROUP, Optional.empty())), asked(HIGH)),
                sent());
    }

    @Test
    void followsTheAnnouncedLeaderOrTheHighestListedMember() {
        GcdBully member = joined();
        context.take();

        member.onMessage(
                CALLER, new Coordinator(Optional.empty(), Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertEquals(ImmutableList.of(new AcceptedLeader(HIGH)), noted());
    }

    @Test
    void answersAnAnnouncementFromALowerMemberWithAnElection() {
        GcdBully member = follower();

        member.onMessage(CALLER, announced(LOW));

        assertEquals(ImmutableList.of(asked(HIGH)), sent());
    }

    /** A lower member that could not reach the leader announces itself. */
    @Test
    void keepsALiveLeaderWhenALowerMemberAnnouncesItself() {
        GcdBully member = follower();

        member.onMessage(CALLER, announced(MIDDLE));
        assertEquals(ImmutableList.of(asked(HIGH)), sent());
        member.onMessage(at(3), new Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertEquals(ImmutableList.of(), noted());
        assertTrue(context.timers().containsKey(Timer.NEXT_PROBE));
    }

    @Test
    void followsALowerMemberThatAnnouncesItselfWhenItsLeaderIsDead() {
        GcdBully member = follower();
        member.onMessage(CALLER, announced(MIDDLE));

        member.onDisconnect(at(3), DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(new AcceptedLeader(MIDDLE)), noted());
    }

    /** The new leader announces itself once only: an election would end without an announcement. */
    @Test
    void followsTheNewLeaderWhenAnElectionArrivesFirst() {
        GcdBully member = follower();
        member.onMessage(CALLER, announced(MIDDLE));

        member.onMessage(CALLER, new Election(Optional.of(LOW), Optional.empty(), ImmutableMap.of(), Optional.empty()));
        member.onDisconnect(at(3), DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(new AcceptedLeader(MIDDLE)), noted());
    }

    @Test
    void joinsAgainWhenItsLeaderFails() {
        GcdBully member = follower();
        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        assertEquals(ImmutableList.of(new Sent(at(3), new Probe())), sent());

        member.onMessage(at(3), new ProbeAnswer());
        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        context.take();
        member.onDisconnect(at(3), DisconnectReason.RESET);

        assertTrue(context.timers().containsKey(Timer.GCD_TIMEOUT));
        assertEquals(ImmutableList.of(new LeaderLost(HIGH)), noted());
    }

    /** The published node of f19 has no probes: it closes the connection, and announces itself again in the next election. */
    @Test
    void checksALeaderWithoutProbesByAnElection() {
        GcdBully member = follower();
        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        member.onDisconnect(at(3), DisconnectReason.CLOSED);
        member.onMessage(GCD, new Members(GROUP));
        member.onMessage(at(3), new Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));
        member.onMessage(CALLER, announcedWithoutName(GROUP));
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        context.take();

        for (int i = 0; i < 10; i++) {
            member.onTimer(context.runOut(Timer.NEXT_PROBE));
            member.onDisconnect(at(3), DisconnectReason.CLOSED);
        }
        assertEquals(Collections.nCopies(10, new Sent(at(3), new Probe())), sent());

        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        assertEquals(ImmutableList.of(asked(HIGH)), sent());
        member.onMessage(at(3), new Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertEquals(ImmutableList.of(), noted());
        assertTrue(context.timers().containsKey(Timer.NEXT_PROBE));
    }

    /** The true leader was not the one that this member took for it. */
    @Test
    void followsAnotherListedMemberWhenTheFirstAnswersNoProbe() {
        GcdBully member = afterAnUnansweredProbe(FOUR);
        context.take();

        member.onMessage(CALLER, announcedWithoutName(FOUR));

        assertEquals(ImmutableList.of(new AcceptedLeader(MIDDLE)), noted());
    }

    @Test
    void followsALeaderWithoutProbesAgainWhenItAnswersTheElection() {
        GcdBully member = afterAnUnansweredProbe(FOUR);
        member.onMessage(at(3), new Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));
        context.take();

        member.onMessage(CALLER, announcedWithoutName(FOUR));

        assertEquals(ImmutableList.of(new AcceptedLeader(HIGH)), noted());
    }

    /** The highest member has ended, and the winner announces itself with the GCD's whole list. */
    private GcdBully followerOfMiddle(boolean isRefusalFirst) {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(GCD, new Members(FOUR));
        context.take();
        if (isRefusalFirst) {
            member.onDisconnect(at(3), DisconnectReason.REFUSED);
        }
        member.onMessage(at(4), new Ok(Optional.empty(), FOUR, Optional.empty()));
        if (!isRefusalFirst) {
            member.onDisconnect(at(3), DisconnectReason.REFUSED);
        }
        member.onMessage(CALLER, announcedWithoutName(FOUR));
        member.onDisconnect(at(3), DisconnectReason.REFUSED);
        return member;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neverFollowsAMemberThatRefusesConnections(boolean isRefusalFirst) {
        GcdBully member = followerOfMiddle(isRefusalFirst);

        member.onMessage(CALLER, announcedWithoutName(FOUR));
        member.onDisconnect(at(3), DisconnectReason.REFUSED);
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        member.onTimer(context.runOut(Timer.NEXT_PROBE));

        assertEquals(ImmutableList.of(new AcceptedLeader(MIDDLE)), noted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"answers", "closes", "stays silent"})
    void followsAMemberThatReturnsAtTheSamePort(String reaction) {
        GcdBully member = followerOfMiddle(true);
        context.take();

        member.onMessage(CALLER, announcedWithoutName(FOUR));
        assertEquals(ImmutableList.of(new Sent(at(3), new Probe())), sent());
        switch (reaction) {
            case "answers" -> member.onMessage(at(3), new ProbeAnswer());
            case "closes" -> member.onDisconnect(at(3), DisconnectReason.CLOSED);
            default -> {
                member.onTimer(context.runOut(Timer.GRACE_PERIOD));
                member.onTimer(context.runOut(Timer.NEXT_PROBE));
            }
        }

        assertEquals(ImmutableList.of(new AcceptedLeader(HIGH)), noted());
    }

    @Test
    void handsOverToTheOnlyHigherMemberWhenItReturns() {
        GcdBully member = joined();
        member.onDisconnect(at(3), DisconnectReason.REFUSED);
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        member.onMessage(CALLER, announcedWithoutName(GROUP));
        context.take();

        member.onMessage(at(3), new Ok(Optional.empty(), GROUP, Optional.empty()));

        assertEquals(ImmutableList.of(new AcceptedLeader(HIGH)), noted());
    }

    private GcdBully afterAnUnansweredProbe(ImmutableMap<ProcessId, Address> listed) {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(GCD, new Members(listed));
        member.onMessage(CALLER, announcedWithoutName(listed));
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        member.onTimer(context.runOut(Timer.PROBE_TIMEOUT));
        member.onMessage(GCD, new Members(listed));
        return member;
    }

    private static Coordinator announcedWithoutName(ImmutableMap<ProcessId, Address> listed) {
        return new Coordinator(Optional.empty(), Optional.empty(), listed, Optional.empty());
    }

    @Test
    void announcesItselfInTheShapeOfEachPeer() {
        GcdBully member = started(IdOrder.LARGEST);
        ProcessId lowest = new ProcessId(1, 1000009);
        member.onMessage(GCD, new Members(ImmutableMap.of(lowest, at(4), LOW, at(1), SELF, at(2))));
        member.onMessage(
                CALLER,
                new Election(Optional.of(LOW), Optional.empty(), ImmutableMap.of(), Optional.of(Asking.TRIPLE)));
        member.onMessage(
                CALLER,
                new Coordinator(
                        Optional.of(lowest), Optional.empty(), ImmutableMap.of(), Optional.of(Announcing.IDENTITY)));
        context.take();

        member.onTimer(context.runOut(Timer.GRACE_PERIOD));

        assertEquals(
                ImmutableMap.of(at(1), Optional.of(Announcing.TRIPLE), at(4), Optional.of(Announcing.IDENTITY)),
                sent().stream()
                        .filter(sent -> sent.message() instanceof Coordinator)
                        .collect(
                                ImmutableMap.toImmutableMap(Sent::to, sent -> ((Coordinator) sent.message()).shape())));
    }

    /**
     * One published program of f24 understands {@code ('ELECTION', id, members)} only, another {@code ('ELECTION', id)} only. Both close
     * the connection and answer on a new one. {@code ('ELECTION', members)} would end the second program.
     */
    @Test
    void asksPeersOfF24InBothShapesOfTheirPrograms() {
        GcdBully member = new GcdBully(SELF, config(IdOrder.LARGEST, false, Dialect.F24), context);
        member.onStart();
        member.onMessage(GCD, new Members(GROUP));
        member.onDisconnect(at(3), DisconnectReason.CLOSED);
        member.onDisconnect(at(3), DisconnectReason.CLOSED);

        assertEquals(
                ImmutableList.of(
                        new Sent(GCD, new Join(SELF, at(2))),
                        asked(HIGH),
                        new Sent(
                                at(3),
                                new Election(
                                        Optional.of(SELF), Optional.of(HIGH), GROUP, Optional.of(Asking.IDENTITY)))),
                sent());

        member.onMessage(CALLER, new Ok(Optional.of(HIGH), ImmutableMap.of(), Optional.empty()));

        assertEquals(ImmutableMap.of(Timer.COORDINATOR_TIMEOUT, Duration.ofSeconds(4)), context.timers());
    }

    @Test
    void answersProbesOnlyWhileItLeads() {
        GcdBully member = joined();
        context.take();
        member.onMessage(CALLER, new Probe());
        assertEquals(ImmutableList.of(), sent());

        member.onDisconnect(at(3), DisconnectReason.REFUSED);
        context.take();
        member.onMessage(CALLER, new Probe());

        assertEquals(ImmutableList.of(new Sent(CALLER, new ProbeAnswer())), sent());
    }

    @Test
    void answersGreetings() {
        GcdBully member = follower();

        member.onMessage(CALLER, new Hello());

        assertEquals(ImmutableList.of(new Sent(CALLER, Greeting.to(CALLER))), sent());
    }

    @Test
    void retriesUntilTheGcdIsReachable() {
        GcdBully member = started(IdOrder.LARGEST);
        context.take();

        member.onDisconnect(GCD, DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(new GcdUnreachable("refused")), noted());
        member.onTimer(context.runOut(Timer.NEXT_JOIN));
        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2)))), sent());
    }

    @Test
    void ignoresMessagesDuringAFeignedFailureAndJoinsAgain() {
        GcdBully member = new GcdBully(SELF, config(IdOrder.LARGEST, true), context);
        member.onStart();
        member.onMessage(GCD, new Members(GROUP));
        member.onTimer(context.runOut(Timer.FAILURE));
        context.take();

        member.onMessage(CALLER, new Election(Optional.empty(), Optional.empty(), GROUP, Optional.empty()));
        assertEquals(ImmutableList.of(), sent());

        member.onTimer(context.runOut(Timer.RECOVERY));
        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2)))), sent());
    }

    /** Recovery is to start an election, says the handout; it says nothing of the GCD. */
    @Test
    void recoversFromAFeignedFailureWithoutTheGcd() {
        GcdBully member = new GcdBully(SELF, config(IdOrder.LARGEST, true), context);
        member.onStart();
        member.onMessage(GCD, new Members(GROUP));
        member.onTimer(context.runOut(Timer.FAILURE));
        member.onTimer(context.runOut(Timer.RECOVERY));
        context.take();

        member.onDisconnect(GCD, DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(asked(HIGH)), sent());
    }

    /** In f24 an announcement contains the identity of the leader, but not its address, which probes and announcements need. */
    @Test
    void requestsTheListAgainForALeaderAnnouncedBeforeItJoined() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(CALLER, announced(HIGH));
        context.take();

        member.onMessage(GCD, new Members(ImmutableMap.of(LOW, at(1), SELF, at(2))));
        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2)))), sent());

        member.onMessage(GCD, new Members(GROUP));
        assertEquals(ImmutableList.of(asked(HIGH)), sent());
    }

    @Test
    void leadsIfTheGcdDoesNotKnowTheAnnouncedLeader() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(CALLER, announced(HIGH));

        member.onMessage(GCD, new Members(ImmutableMap.of(SELF, at(2))));
        context.take();
        member.onMessage(GCD, new Members(ImmutableMap.of(SELF, at(2))));

        assertTrue(noted().contains(new BecameLeader(SELF)));
    }

    /** It would wait forever for an announcement that cannot reach it. */
    @Test
    void requestsTheAddressOfAMemberKnownByItsIdentityOnly() {
        GcdBully member = follower();
        ProcessId stranger = new ProcessId(7, 1000007);

        member.onMessage(
                CALLER, new Election(Optional.of(stranger), Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertEquals(
                ImmutableList.of(
                        new Sent(CALLER, new Ok(Optional.of(SELF), GROUP, Optional.empty())),
                        new Sent(GCD, new Join(SELF, at(2)))),
                sent());
    }

    @Test
    void closesAConnectionWithoutARequest() {
        GcdBully member = follower();

        member.onDisconnect(CALLER, DisconnectReason.CLOSED);

        assertEquals(ImmutableList.of(new Closed(CALLER)), context.take());
    }

    /** Thousands of made-up identities at one address would be asked, in all the words, one by one. */
    @Test
    void limitsItsMembersAndKeepsOnePerAddress() {
        GcdBully member = follower();
        ImmutableMap.Builder<ProcessId, Address> crowd = ImmutableMap.builder();
        for (int i = 0; i < 2000; i++) {
            crowd.put(new ProcessId(300, i), at(i % 2 == 0 ? 3 : 10_000 + i));
        }

        member.onMessage(
                CALLER, new Election(Optional.empty(), Optional.empty(), crowd.buildOrThrow(), Optional.empty()));

        ImmutableList<Sent> said = sent();
        assertEquals(300, said.size());
        assertEquals(said.size(), said.stream().map(Sent::to).distinct().count());
    }

    @Test
    void replacesMembersWhoseAddressTheGcdHasReassigned() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(CALLER, new Election(Optional.empty(), Optional.empty(), GROUP, Optional.empty()));
        context.take();
        ProcessId other = new ProcessId(300, 1000009);

        member.onMessage(GCD, new Members(ImmutableMap.of(other, at(3), SELF, at(2))));

        Sent asked = sent().get(0);
        assertEquals(at(3), asked.to());
        assertEquals(ImmutableMap.of(LOW, at(1), other, at(3), SELF, at(2)), ((Election) asked.message()).members());
    }

    @Test
    void feignsAFailureWithinTenSecondsForOneToFourSeconds() {
        GcdBully member = new GcdBully(SELF, config(IdOrder.LARGEST, true), context);
        member.onStart();
        LongSummaryStatistics upMillis = new LongSummaryStatistics();
        LongSummaryStatistics downMillis = new LongSummaryStatistics();

        for (int i = 0; i < 1000; i++) {
            upMillis.accept(context.timers().get(Timer.FAILURE).toMillis());
            member.onTimer(context.runOut(Timer.FAILURE));
            downMillis.accept(context.timers().get(Timer.RECOVERY).toMillis());
            member.onTimer(context.runOut(Timer.RECOVERY));
        }

        assertEquals(0, upMillis.getMin(), 100);
        assertEquals(10_000, upMillis.getMax(), 100);
        assertEquals(1000, downMillis.getMin(), 30);
        assertEquals(4000, downMillis.getMax(), 30);
    }

    @Test
    void abandonsItsElectionWhenItFeignsAFailure() {
        GcdBully member = new GcdBully(SELF, config(IdOrder.LARGEST, true), context);
        member.onStart();
        member.onMessage(GCD, new Members(GROUP));
        context.take();

        member.onTimer(context.runOut(Timer.FAILURE));

        assertEquals(Set.of(Timer.RECOVERY), context.timers().keySet());
        assertEquals(
                ImmutableList.of(new FailureFeigned(context.timers().get(Timer.RECOVERY)), new Withdrew()), noted());
    }

    @Test
    void closesTheConnectionOfARequest() {
        follower().onMessage(CALLER, new Hello());

        assertEquals(ImmutableList.of(new Closed(CALLER)), context.take(Closed.class));
    }

    @Test
    void retriesAfterTheGcdHasStayedSilent() {
        started(IdOrder.LARGEST).onTimer(context.runOut(Timer.GCD_TIMEOUT));

        assertEquals(ImmutableMap.of(Timer.NEXT_JOIN, Duration.ofSeconds(1)), context.timers());
    }

    private GcdBully followerOfALeaderWithoutAddress() {
        GcdBully member = started(IdOrder.LARGEST);
        member.onMessage(GCD, new Members(ImmutableMap.of(LOW, at(1), SELF, at(2))));
        member.onMessage(CALLER, announced(HIGH));
        member.onTimer(context.runOut(Timer.GRACE_PERIOD));
        context.take();
        return member;
    }

    @Test
    void looksUpItsLeaderBeforeAProbeWithoutHoldingAnElection() {
        GcdBully member = followerOfALeaderWithoutAddress();

        member.onTimer(context.runOut(Timer.NEXT_PROBE));
        member.onMessage(GCD, new Members(GROUP));

        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2))), new Sent(at(3), new Probe())), sent());
    }

    @Test
    void looksUpItsLeaderBeforeAnElectionInsteadOfWinningIt() {
        GcdBully member = followerOfALeaderWithoutAddress();

        member.onMessage(CALLER, announced(LOW));

        assertEquals(ImmutableList.of(new Sent(GCD, new Join(SELF, at(2)))), sent());
    }
}
