package dsim.algorithms.changroberts;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.ring;
import static dsim.algorithms.election.Processes.startingAfter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.algorithms.changroberts.ChangRobertsMessage.Coordinator;
import dsim.algorithms.changroberts.ChangRobertsMessage.Election;
import dsim.algorithms.changroberts.ChangRobertsMessage.StartElection;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.Electorates;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One node of a one-way ring alone: id 3, followed by id 1 at p2, on a ring of the ids 3, 1, 5. */
class ChangRobertsElectionTest {

    private static final ProcessId ONE = ProcessId.of(1);
    private static final ProcessId THREE = ProcessId.of(3);
    private static final ProcessId FIVE = ProcessId.of(5);
    private static final Electorate RING = ring(List.of(3, 1, 5));

    private final RecordingContext<ChangRobertsMessage, Void> context = new RecordingContext<>(p(1));
    private final ChangRobertsElection node =
            new ChangRobertsElection(THREE, RING, config(InitialLeader.HIGHEST), context);

    private static ChangRoberts.Config config(InitialLeader initialLeader) {
        return new ChangRoberts.Config(initialLeader, USUAL, Optional.empty());
    }

    private void startFollowingFive() {
        node.onStart();
        context.take();
    }

    @Test
    void followsTheHighestNodeAtStartIfConfigured() {
        node.onStart();

        assertEquals(
                List.of(new Noted(new Joined(THREE, IdOrder.LARGEST)), new Noted(new AcceptedLeader(FIVE))),
                context.take());
    }

    @Test
    void electsAtStartWithoutALeader() {
        new ChangRobertsElection(THREE, RING, config(InitialLeader.NONE), context).onStart();

        assertEquals(
                List.of(
                        new Noted(new Joined(THREE, IdOrder.LARGEST)),
                        new Noted(new ElectionStarted()),
                        new Sent(p(2), new Election(THREE))),
                context.take());
    }

    @Test
    void forwardsAHigherCandidate() {
        startFollowingFive();

        node.onMessage(p(3), new Election(FIVE));

        assertEquals(List.of(new Sent(p(2), new Election(FIVE))), context.take());
    }

    @Test
    void replacesALowerCandidateOnce() {
        startFollowingFive();

        node.onMessage(p(3), new Election(ONE));
        node.onMessage(p(3), new Election(ONE));
        node.onMessage(p(9), new StartElection());

        assertEquals(List.of(new Noted(new ElectionStarted()), new Sent(p(2), new Election(THREE))), context.take());
    }

    @Test
    void doesNotElectAfterForwardingAHigherCandidate() {
        startFollowingFive();
        node.onMessage(p(3), new Election(FIVE));
        context.take();

        node.onMessage(p(3), new Election(ONE));

        assertEquals(List.of(), context.take());
    }

    @Test
    void leadsAndAnnouncesItselfWhenItsIdReturns() {
        startFollowingFive();
        node.onMessage(p(9), new StartElection());
        context.take();

        node.onMessage(p(3), new Election(THREE));

        assertEquals(
                List.of(new Noted(new BecameLeader(THREE)), new Sent(p(2), new Coordinator(THREE))), context.take());
    }

    @Test
    void forwardsAnAnnouncementAndFollows() {
        startFollowingFive();
        node.onMessage(p(9), new StartElection());
        context.take();

        node.onMessage(p(3), new Coordinator(FIVE));

        assertEquals(
                List.of(new Noted(new AcceptedLeader(FIVE)), new Sent(p(2), new Coordinator(FIVE))), context.take());
    }

    @Test
    void endsItsAnnouncementAndCanElectAgain() {
        startFollowingFive();
        node.onMessage(p(9), new StartElection());
        node.onMessage(p(3), new Election(THREE));
        context.take();

        node.onMessage(p(3), new Coordinator(THREE));
        assertEquals(List.of(), context.take());
        node.onMessage(p(9), new StartElection());

        assertEquals(List.of(new Noted(new ElectionStarted()), new Sent(p(2), new Election(THREE))), context.take());
    }

    @Test
    void forwardsTheSmallerIdWhereTheSmallestWins() {
        Electorate mirror = Electorates.of(
                IdOrder.SMALLEST, List.of(new Member(THREE, p(1)), new Member(ONE, p(2)), new Member(FIVE, p(3))));
        ChangRobertsElection smallest = new ChangRobertsElection(THREE, mirror, config(InitialLeader.HIGHEST), context);

        smallest.onMessage(p(3), new Election(ONE));
        smallest.onMessage(p(3), new Election(FIVE));

        assertEquals(List.of(new Sent(p(2), new Election(ONE))), context.take());
    }

    @Test
    void refusesAddressesOutsideTheRing() {
        RecordingContext<ChangRobertsMessage, Void> stranger = new RecordingContext<>(p(6));

        assertThrows(
                IllegalArgumentException.class,
                () -> ChangRobertsElection.factory(RING, config(InitialLeader.NONE))
                        .create(stranger));
    }

    /** The algorithm assumes a whole ring, so an election before the last start would be lost. */
    @Test
    void onlyTheLastOfTheLatecomersElects() {
        Electorate late = startingAfter(0, 5, 9);
        RecordingContext<ChangRobertsMessage, Void> second = new RecordingContext<>(p(2));
        RecordingContext<ChangRobertsMessage, Void> last = new RecordingContext<>(p(3));

        new ChangRobertsElection(ProcessId.of(2), late, config(InitialLeader.HIGHEST), second).onStart();
        new ChangRobertsElection(THREE, late, config(InitialLeader.HIGHEST), last).onStart();

        assertEquals(List.of(), second.take(Sent.class));
        assertEquals(List.of(new Sent(p(1), new Election(THREE))), last.take(Sent.class));
    }

    @Test
    void stopsLeadingWhenAHigherCandidatePasses() {
        startFollowingFive();
        node.onMessage(p(3), new Election(THREE));
        context.take();

        node.onMessage(p(3), new Election(FIVE));

        assertEquals(List.of(new Noted(new ElectionStarted()), new Sent(p(2), new Election(FIVE))), context.take());
    }

    /** An id that no node has would never return to its owner, and so would circle for ever. */
    @Test
    void forwardsNoUnknownIdOfAnotherProcess() {
        startFollowingFive();
        context.addOtherProcesses();

        node.onMessage(p(3), new Election(ProcessId.of(9)));
        node.onMessage(p(3), new Coordinator(ProcessId.of(9)));

        assertEquals(List.of(), context.take(Sent.class));
    }
}
