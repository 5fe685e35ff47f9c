package dsim.algorithms.election.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class UncountedMessagesTest {

    private final UncountedMessages uncounted = new UncountedMessages();

    private void send(String from, String to, String type) {
        on(TraceEvent.Kind.SEND, from, to, type);
    }

    private void on(TraceEvent.Kind kind, String from, String to, String type) {
        Payload message = new Payload(type, type, ByteString.empty(), true);
        uncounted.on(new TraceEvent().set(kind, 0, Address.of(from, 1), Address.of(to, 1), message, 1, 0, ""));
    }

    @Test
    void asksForTheAnswerAlsoIfNoNameIsKnown() {
        send("p1", "p2", "type_1");
        send("p2", "p1", "type_2");

        assertEquals(List.of("type_2"), uncounted.doubtfulAnswers());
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

        assertFalse(uncounted.seemsIncomplete());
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

        assertEquals(List.of("STOP"), uncounted.countedAnswers());
        assertTrue(uncounted.advice().isEmpty());
    }

    @Test
    void countsTheAnswerAlsoIfThePeersAreAskedInTurn() {
        for (String peer : List.of("p2", "p3")) {
            send("p1", peer, "ELECTION");
            send(peer, "p1", "STOP");
        }

        assertEquals(List.of("STOP"), uncounted.countedAnswers());
    }

    @Test
    void leavesOutTheAcknowledgementsOfARingThatPassesOverADeadNode() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        send("p2", "p3", "ELECTION");
        send("p2", "p1", "ELECTION");
        send("p1", "p2", "REPLY");

        assertEquals(List.of(), uncounted.countedAnswers());
        assertFalse(uncounted.isCostInDoubt());
    }

    @Test
    void marksOnlyTheUnknownReplyToAnElection() {
        send("p1", "p2", "BEAT");
        assertTrue(uncounted.lacksStart());
        send("p2", "p1", "STOP");
        assertFalse(uncounted.isUnknownReply());

        send("p1", "p2", "ELECTION");
        assertFalse(uncounted.lacksStart());
        send("p2", "p1", "STOP");
        assertTrue(uncounted.isUnknownReply());
    }

    @Test
    void expectsARingToPassOverAPeerWhoseAcknowledgementWasLost() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        on(TraceEvent.Kind.DROP, "p2", "p1", "REPLY");
        send("p1", "p3", "ELECTION");
        send("p3", "p1", "REPLY");

        assertEquals(List.of(), uncounted.countedAnswers());
    }

    @Test
    void expectsARingToChooseAnotherSuccessorAfterACrash() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "REPLY");
        on(TraceEvent.Kind.CRASH, "p2", "p2", "");
        send("p1", "p3", "ELECTION");
        send("p3", "p1", "REPLY");

        assertEquals(List.of(), uncounted.countedAnswers());
    }

    @Test
    void doubtsTheAnswerBetweenOnlyTwoNodes() {
        send("p1", "p2", "ELECTION");
        send("p2", "p1", "STOP");

        assertEquals(List.of("STOP"), uncounted.doubtfulAnswers());
        assertTrue(uncounted.isCostInDoubt());
    }
}
