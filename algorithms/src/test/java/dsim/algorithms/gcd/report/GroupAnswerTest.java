package dsim.algorithms.gcd.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.history.GroupHistory;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The answer calls a member of another program the winner only if a message points to that member.
class GroupAnswerTest {

    private static final ProcessId HIGH = new ProcessId(365, 9_000_001);
    private static final ProcessId LOW = new ProcessId(1, 1_000_000);

    private final GroupHistory group = new GroupHistory();

    @Test
    void callsTheLeaderAGuessUntilItAnswers() {
        followHighAfterAnnouncementOf(Optional.empty());

        String answer = String.join(" ", new GroupAnswer(group).answer().sentences());
        assertTrue(answer.contains(LOW.toString()) && answer.contains("opposite"), answer);
        assertFalse(answer.contains("wins"), answer);

        on(Kind.DELIVER, "low", new GroupMessage.ProbeAnswer());
        assertTrue(group.isLeaderGuessed());

        on(Kind.DELIVER, "high", new GroupMessage.ProbeAnswer());
        assertFalse(group.isLeaderGuessed());
    }

    @Test
    void doesNotTrustAnOkBecauseAnyMemberMaySendIt() {
        followHighAfterAnnouncementOf(Optional.empty());

        on(Kind.DELIVER, "high", new GroupMessage.Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertTrue(group.isLeaderGuessed());
    }

    @Test
    void trustsAnAnnouncementThatNamesTheLeader() {
        followHighAfterAnnouncementOf(Optional.of(HIGH));

        assertFalse(group.isLeaderGuessed());
    }

    @Test
    void namesALeaderOfAnotherProgramByItsIdentity() {
        followHighAfterAnnouncementOf(Optional.of(HIGH));

        String answer = String.join(" ", new GroupAnswer(group).answer().sentences());

        assertTrue(answer.startsWith(HIGH + " wins"), answer);
    }

    @Test
    void callsAMemberTheOnlyOneUntilItHearsAnother() {
        on(Kind.OBSERVATION, "self", new Joined(HIGH, IdOrder.LARGEST));
        on(Kind.OBSERVATION, "self", new BecameLeader(HIGH));
        assertTrue(new GroupAnswer(group).answer().sentences().getFirst().contains("only member"));

        on(
                Kind.DELIVER,
                "caller",
                new GroupMessage.Coordinator(Optional.empty(), Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertFalse(new GroupAnswer(group).answer().sentences().getFirst().contains("only member"));
    }

    private void followHighAfterAnnouncementOf(Optional<ProcessId> named) {
        ImmutableMap<ProcessId, Address> members =
                ImmutableMap.of(HIGH, Address.of("high", 1), LOW, Address.of("low", 1));
        on(Kind.OBSERVATION, "self", new Joined(new ProcessId(50, 1_000_001), IdOrder.LARGEST));
        on(Kind.DELIVER, "caller", new GroupMessage.Coordinator(named, Optional.empty(), members, Optional.empty()));
        on(Kind.OBSERVATION, "self", new AcceptedLeader(HIGH));
    }

    private void on(Kind kind, String peer, Object subject) {
        group.on(new TraceEvent().set(kind, 0, Address.of("self", 1), Address.of(peer, 1), subject, 1, 0, ""));
    }
}
