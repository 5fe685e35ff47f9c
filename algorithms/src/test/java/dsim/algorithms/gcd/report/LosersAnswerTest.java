package dsim.algorithms.gcd.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.history.GroupHistory;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.document.Answer;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The loser of a live election sees the members, including itself, and what it knows of the winner.
class LosersAnswerTest {

    private static final ProcessId OWN = new ProcessId(365, 9_999_999);
    private static final int FIRST_PORT = 7000;

    private final GroupHistory group = new GroupHistory();

    @Test
    void listsTheMembersAlthoughTheLeaderIsAGuess() {
        loseAgainst(2);

        assertTrue(group.isLeaderGuessed());
        assertEquals(3, table().rows().size());
    }

    @Test
    void trustsAnAnswerFromTheListedAddressOfTheLeader() {
        loseAgainst(2);

        // A live event has the whole address of another program as its host.
        on(Kind.DELIVER, Address.of("10.0.0.1:7001", 7001), new GroupMessage.ProbeAnswer());

        assertFalse(group.isLeaderGuessed());
    }

    @Test
    void creditsAnAnnouncementWithoutANameToTheOnlyOtherMember() {
        loseAgainst(1);

        assertTrue(group.wasAnnounced(new ProcessId(1, 1_000_000)));
    }

    /// In published programs, every member answers a probe, whether it has announced itself or not.
    @Test
    void creditsAnAnnouncementWithoutANameToNoneOfSeveralMembers() {
        loseAgainst(2);
        on(Kind.DELIVER, Address.of("10.0.0.1:7001", 7001), new GroupMessage.ProbeAnswer());

        assertFalse(group.wasAnnounced(new ProcessId(1, 1_000_000)));
    }

    @Test
    void addsItsOwnMemberToTheStrongestOfALargeClass() {
        loseAgainst(30);

        assertEquals(7, table().rows().size());
        assertTrue(table().rows().get(6).toString().contains("9999999"), table().toString());
    }

    private void loseAgainst(int others) {
        ImmutableMap<ProcessId, Address> members = IntStream.rangeClosed(1, others)
                .boxed()
                .collect(ImmutableMap.toImmutableMap(
                        days -> new ProcessId(days, 1_000_000), days -> Address.of("10.0.0.1", FIRST_PORT + days)));
        Address caller = Address.of("10.0.0.1:40000", 40000);
        on(Kind.OBSERVATION, caller, new Joined(OWN, IdOrder.SMALLEST));
        on(
                Kind.DELIVER,
                caller,
                new GroupMessage.Coordinator(Optional.empty(), Optional.empty(), members, Optional.empty()));
        on(Kind.OBSERVATION, caller, new AcceptedLeader(new ProcessId(1, 1_000_000)));
    }

    private Answer answer() {
        return new GroupAnswer(group).answer();
    }

    private Table table() {
        return Iterables.getOnlyElement(Iterables.filter(answer().evidence(), Table.class));
    }

    private void on(Kind kind, Address peer, Object subject) {
        group.on(new TraceEvent().set(kind, 0, Address.of("p1", 1), peer, subject, 1, 0, ""));
    }
}
