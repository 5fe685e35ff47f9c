package dsim.algorithms.election.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UncountedMessagesTest {

    private final UncountedMessages uncounted = new UncountedMessages();
    private long nowNanos;

    private void send(String from, String to, String type) {
        on(TraceEvent.Kind.SEND, from, to, type);
    }

    private List<String> countedAnswers() {
        return Stream.of("STOP", "REPLY")
                .filter(type -> uncounted.answers().test(new UncountedMessages.Unknown(type, true)))
                .toList();
    }

    private void deliver(String from, String to, String type) {
        send(from, to, type);
        on(TraceEvent.Kind.DELIVER, to, from, type);
    }

    private void lose(String from, String to, String type) {
        send(from, to, type);
        on(TraceEvent.Kind.DROP, from, to, type);
    }

    private void on(TraceEvent.Kind kind, String from, String to, String type) {
        Payload message = new Payload(type, type, ByteString.empty(), true);
        uncounted.on(new TraceEvent().set(kind, nowNanos, Address.of(from, 1), Address.of(to, 1), message, 1, 0, ""));
    }

    @Test
    void asksForTheAnswerAlsoIfNoNameIsKnown() {
        send("p1", "p2", "type_1");
        send("p2", "p1", "type_2");

        assertTrue(
                uncounted.advice().orElseThrow().endsWith("{ELECTION: '^TYPE$', OK: '^TYPE$', COORDINATOR: '^TYPE$'}"));
    }

    @Test
    void ignoresTheRestOfASplitMessage() {
        List.of("ELECTION", "Continued").forEach(type -> send("p1", "p2", type));

        assertTrue(uncounted.advice().isEmpty());
    }

    @Test
    void suggestsAKindForTheAnswerAndTheAnnouncementButNotForHeartbeats() {
        send("p1", "p2", "ELECTION");
        List.of("ALIVE", "BEAT", "NEW_LEADER", "BEAT").forEach(type -> send("p2", "p1", type));

        String advice = uncounted.advice().orElseThrow();

        assertTrue(advice.contains("1 ALIVE, 1 NEW_LEADER, 2 BEAT"), advice);
        assertTrue(advice.endsWith("message-type: {OK: '^ALIVE$', COORDINATOR: '^NEW_LEADER$'}"), advice);
    }

    @Test
    void findsNothingMissingInARingWithHeartbeats() {
        List.of("ELECTION", "COORDINATOR").forEach(type -> send("p1", "p2", type));
        assertTrue(uncounted.advice().isEmpty());

        send("p2", "p1", "BEAT");

        assertFalse(uncounted.doubt().isPresent());
        assertTrue(uncounted.advice().orElseThrow().endsWith("{OK: '^TYPE$'}"));
    }

    @Test
    void asksInsteadOfGuessingFromOrderOrFrequency() {
        List.of("HEARTBEAT", "WHO_IS_LEADER", "LEADER_ELECTION", "KING").forEach(type -> send("p1", "p2", type));

        assertTrue(uncounted.advice().orElseThrow().endsWith("{ELECTION: '^LEADER_ELECTION$', COORDINATOR: '^TYPE$'}"));
    }

    @Test
    void countsTheAnswerToAnElectionThatGoesToSeveralPeers() {
        List.of("p2", "p3").forEach(peer -> send("p1", peer, "ELECTION"));
        List.of("p2", "p3").forEach(peer -> send(peer, "p1", "STOP"));

        assertEquals(List.of("STOP"), countedAnswers());
        assertTrue(uncounted.advice().isEmpty());
    }

    @Test
    void countsTheAnswerAlsoIfThePeersAreAskedInTurn() {
        for (String peer : List.of("p2", "p3")) {
            send("p1", peer, "ELECTION");
            send(peer, "p1", "STOP");
        }

        assertEquals(List.of("STOP"), countedAnswers());
    }

    @Test
    void leavesOutTheAcknowledgementsOfARingThatPassesOverADeadNode() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        send("p2", "p3", "ELECTION");
        send("p2", "p1", "ELECTION");
        send("p1", "p2", "REPLY");
        send("p1", "p2", "COORDINATOR");

        assertEquals(List.of(), countedAnswers());
        assertFalse(uncounted.doubt().isPresent());
    }

    @Test
    void marksOnlyTheUnknownReplyToAnElection() {
        send("p1", "p2", "BEAT");
        send("p2", "p1", "STOP");
        assertFalse(uncounted.latest().orElseThrow().isReply());

        send("p1", "p2", "ELECTION");
        send("p2", "p1", "STOP");
        assertTrue(uncounted.latest().orElseThrow().isReply());
    }

    @Test
    void expectsARingToPassOverAPeerWhoseAcknowledgementWasLost() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        on(TraceEvent.Kind.DROP, "p2", "p1", "REPLY");
        send("p1", "p3", "ELECTION");
        send("p3", "p1", "REPLY");

        assertEquals(List.of(), countedAnswers());
    }

    @Test
    void expectsARingToChooseAnotherSuccessorAfterACrash() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        on(TraceEvent.Kind.CRASH, "p2", "p2", "");
        send("p1", "p3", "ELECTION");
        send("p3", "p1", "REPLY");

        assertEquals(List.of(), countedAnswers());
    }

    @Test
    void doubtsTheAnswerBetweenOnlyTwoNodes() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "STOP");
        send("p2", "p1", "COORDINATOR");

        assertEquals(List.of(), countedAnswers());
        assertTrue(uncounted.doubt().orElseThrow().reason().contains("STOP"));
    }

    @Test
    void takesAGetToTheAnnouncerForAPoll() {
        send("p3", "p1", "COORDINATOR");

        send("p1", "p3", "GET_COORDINATOR");
        assertTrue(uncounted.isPoll());
        send("p1", "p2", "GET_COORDINATOR");
        assertFalse(uncounted.isPoll());
    }

    @Test
    void takesTheReplyToAPollForNoAnnouncementUnlessTheLeaderHasRestarted() {
        send("p3", "p1", "COORDINATOR");
        deliver("p1", "p3", "GET_COORDINATOR");

        send("p3", "p1", "COORDINATOR");
        assertTrue(uncounted.isPoll());

        deliver("p1", "p3", "GET_COORDINATOR");
        on(TraceEvent.Kind.START, "p3", "p3", "");
        send("p3", "p1", "COORDINATOR");
        assertFalse(uncounted.isPoll());
    }

    @Test
    void expectsOneReplyForEachPollThatArrives() {
        send("p3", "p1", "COORDINATOR");
        lose("p1", "p3", "GET_COORDINATOR");
        send("p3", "p1", "COORDINATOR");
        assertFalse(uncounted.isPoll());

        deliver("p1", "p3", "GET_COORDINATOR");
        deliver("p1", "p3", "GET_COORDINATOR");
        for (boolean isReply : List.of(true, true, false)) {
            send("p3", "p1", "COORDINATOR");
            assertEquals(isReply, uncounted.isPoll());
        }
    }

    @ParameterizedTest
    @CsvSource({"ELECTION, 1, true", "COORDINATOR, 1, true", "ELECTION, 0, false", "OK, 1, false"})
    void doubtsOnlyALateReplyOfADisputedLeader(String received, long delayNanos, boolean isInDoubt) {
        send("p1", "p3", "ELECTION");
        send("p3", "p1", "OK");
        send("p3", "p1", "COORDINATOR");

        deliver("p2", "p3", received);
        deliver("p1", "p3", "GET_COORDINATOR");

        nowNanos += delayNanos;
        send("p3", "p1", "COORDINATOR");

        assertEquals(isInDoubt, uncounted.doubt().isPresent());
    }

    @Test
    void takesAnOkForTheReplyToAPoll() {
        send("p3", "p1", "COORDINATOR");
        deliver("p1", "p3", "GET_COORDINATOR");
        send("p3", "p1", "OK");

        send("p3", "p1", "COORDINATOR");

        assertFalse(uncounted.isPoll());
    }

    @Test
    void countsAnswersAlthoughMostElectionsAreLost() {
        for (int round = 0; round < 3; round++) {
            lose("p1", "p4", "ELECTION");
        }
        for (String higher : List.of("p2", "p3")) {
            send("p1", higher, "ELECTION");
        }
        for (String higher : List.of("p2", "p3")) {
            send(higher, "p1", "STOP");
        }
        for (int probe = 0; probe < 9; probe++) {
            send("p1", "p3", "PING");
            send("p3", "p1", "STOP");
        }

        assertEquals(List.of("STOP"), countedAnswers());
    }

    @Test
    void countsAnAnswerWhoseTypeAnswersProbesTooButNotTheseReplies() {
        for (String higher : List.of("p2", "p3")) {
            send("p1", higher, "ELECTION");
        }
        for (String higher : List.of("p2", "p3")) {
            send(higher, "p1", "STOP");
        }
        send("p3", "p1", "COORDINATOR");
        for (int probe = 0; probe < 9; probe++) {
            send("p1", "p3", "PING");
            send("p3", "p1", "STOP");
        }

        assertEquals(List.of("STOP"), countedAnswers());
        assertFalse(uncounted.answers().test(uncounted.latest().orElseThrow()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doubtsACostOfZeroOnlyIfALeaderWasElected(boolean hasLeader) {
        UncountedMessages unknown = new UncountedMessages(_ -> true, (_, _) -> false, () -> hasLeader);
        Payload message = new Payload("type_1", "type_1", ByteString.empty(), true);

        unknown.on(new TraceEvent()
                .set(TraceEvent.Kind.SEND, 0, Address.of("p1", 1), Address.of("p2", 1), message, 1, 0, ""));

        assertEquals(hasLeader, unknown.doubt().isPresent());
    }

    @Test
    void takesTheLastHopOfARingOverHttpForNoPoll() {
        LeaderPolls polls = new LeaderPolls((_, leader) -> leader.host().equals("p3"));

        assertFalse(polls.isPoll(Address.of("p3", 1), Address.of("p1", 1), "GET_coordinator"));
        assertFalse(polls.isPoll(Address.of("p1", 1), Address.of("p2", 1), "GET_coordinator"));
        assertFalse(polls.isPoll(Address.of("p2", 1), Address.of("p3", 1), "GET_coordinator"));
    }

    @Test
    void takesNoRegistrationForTheStartOfAnElection() {
        send("p2", "registry", "JOIN");
        send("p2", "p1", "COORDINATOR");
        assertFalse(uncounted.doubt().isPresent());

        send("p1", "p2", "VOTE");

        assertTrue(uncounted.doubt().isPresent());
    }
}
