package dsim.algorithms.gcd.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A lower member announces itself. The opposite order is advised unless that member's ELECTION has shown the same
/// order.
class OrderConflictsTest {

    private static final ProcessId SELF = new ProcessId(300, 1_000_001);
    private static final ProcessId RIVAL = new ProcessId(40, 1_000_002);
    private static final Address NODE = Address.of("p1", 1);
    private static final Address OTHER = Address.of("other", 1);

    private final OrderConflicts conflicts = new OrderConflicts();

    private void on(TraceEvent.Kind kind, Object subject) {
        conflicts.on(new TraceEvent().set(kind, 0, NODE, OTHER, subject, 1, 0, ""));
    }

    private static GroupMessage election(Optional<ProcessId> from) {
        return new GroupMessage.Election(from, Optional.empty(), ImmutableMap.of(), Optional.empty());
    }

    private void assertAdvice(String option, Runnable asking) {
        on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.Joined(SELF, IdOrder.LARGEST));
        asking.run();
        for (int round = 0; round < 2; round++) {
            on(
                    TraceEvent.Kind.DELIVER,
                    new GroupMessage.Coordinator(
                            Optional.of(RIVAL), Optional.empty(), ImmutableMap.of(), Optional.empty()));
            on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.ElectionStarted());
            on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.BecameLeader(SELF));
        }

        assertEquals(
                List.of(option),
                Stream.of("--order smallest", "--dialect")
                        .filter(conflicts.warnings().getFirst()::contains)
                        .toList());
    }

    private boolean warnsAfterOneAnnouncementAt(Duration time, GroupMessage... before) {
        on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.Joined(SELF, IdOrder.LARGEST));
        Stream.of(before).forEach(message -> on(TraceEvent.Kind.DELIVER, message));
        GroupMessage announcement =
                new GroupMessage.Coordinator(Optional.of(RIVAL), Optional.empty(), ImmutableMap.of(), Optional.empty());
        conflicts.on(
                new TraceEvent().set(TraceEvent.Kind.DELIVER, time.toNanos(), NODE, OTHER, announcement, 1, 0, ""));
        return conflicts.warnings().stream().anyMatch(warning -> warning.contains("--order smallest"));
    }

    private static GroupMessage electionThatLists(ProcessId member) {
        return new GroupMessage.Election(
                Optional.empty(), Optional.empty(), ImmutableMap.of(SELF, NODE, member, OTHER), Optional.empty());
    }

    @Test
    void doubtOneAnnouncementWithoutAnElection() {
        warnsAfterOneAnnouncementAt(Duration.ZERO, electionThatLists(new ProcessId(5, 1_000_003)));

        assertTrue(conflicts.doubt().orElseThrow().contains(RIVAL.toString()));
    }

    @Test
    void acceptOneAnnouncementOfAMemberThatHasAsked() {
        assertFalse(warnsAfterOneAnnouncementAt(Duration.ZERO, election(Optional.of(RIVAL))));
    }

    @Test
    void acceptOneAnnouncementOfAMemberThatMayHaveAsked() {
        assertFalse(warnsAfterOneAnnouncementAt(Duration.ZERO, electionThatLists(RIVAL)));
        assertEquals(Optional.empty(), conflicts.doubt());
    }

    @Test
    void acceptOneAnnouncementAfterAnElectionThatNamesNobody() {
        assertFalse(warnsAfterOneAnnouncementAt(Duration.ZERO, election(Optional.empty())));
    }

    @Test
    void acceptOneAnnouncementOfAMemberOfThisRun() {
        conflicts.on(new TraceEvent()
                .set(
                        TraceEvent.Kind.OBSERVATION,
                        0,
                        Address.of("p2", 1),
                        NODE,
                        new ElectionObservation.Joined(RIVAL, IdOrder.LARGEST),
                        1,
                        0,
                        ""));

        assertFalse(warnsAfterOneAnnouncementAt(Duration.ZERO));
    }

    @Test
    void letAnEarlierMemberEndOnlyTheElectionThatWasUnderWay() {
        on(TraceEvent.Kind.DELIVER, new GroupMessage.Members(ImmutableMap.of(RIVAL, OTHER)));

        assertFalse(warnsAfterOneAnnouncementAt(Duration.ofSeconds(2)));
        assertTrue(warnsAfterOneAnnouncementAt(Duration.ofMinutes(1)));
    }

    @Test
    void countTheTimeOfAnEarlierElectionFromTheJoin() {
        on(TraceEvent.Kind.DELIVER, new GroupMessage.Members(ImmutableMap.of(RIVAL, OTHER)));
        ElectionObservation joined = new ElectionObservation.Joined(SELF, IdOrder.LARGEST);
        long joinedNanos = Duration.ofSeconds(60).toNanos();
        conflicts.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, joinedNanos, NODE, OTHER, joined, 1, 0, ""));

        assertFalse(warnsAfterOneAnnouncementAt(Duration.ofSeconds(62)));
    }

    @Test
    void keepTheDoubtAfterTheAnnouncementOfAHigherMember() {
        assertTrue(warnsAfterOneAnnouncementAt(Duration.ZERO));

        on(
                TraceEvent.Kind.DELIVER,
                new GroupMessage.Coordinator(
                        Optional.of(higher(1)), Optional.empty(), ImmutableMap.of(), Optional.empty()));

        assertTrue(conflicts.doubt().isPresent());
    }

    @Test
    void dropTheDoubtIfTheElectionArrivesAfterTheAnnouncement() {
        assertTrue(warnsAfterOneAnnouncementAt(Duration.ZERO));

        on(TraceEvent.Kind.DELIVER, election(Optional.of(RIVAL)));

        assertEquals(Optional.empty(), conflicts.doubt());
    }

    @Test
    void adviseTheOrderIfNobodyAsks() {
        assertAdvice("--order smallest", () -> {});
    }

    @Test
    void adviseADialectIfTheRivalAsks() {
        assertAdvice("--dialect", () -> on(TraceEvent.Kind.DELIVER, election(Optional.of(RIVAL))));
    }

    @Test
    void adviseADialectAfterAnElectionWithoutASender() {
        assertAdvice("--dialect", () -> on(TraceEvent.Kind.DELIVER, election(Optional.empty())));
    }

    @Test
    void adviseTheOrderIfOnlyAThirdMemberAsks() {
        assertAdvice(
                "--order smallest",
                () -> on(TraceEvent.Kind.DELIVER, election(Optional.of(new ProcessId(5, 1_000_003)))));
    }

    @Test
    void adviseTheOrderIfOnlyAMemberOfThisRunAsks() {
        assertAdvice("--order smallest", () -> {
            conflicts.on(new TraceEvent()
                    .set(TraceEvent.Kind.SEND, 0, Address.of("p2", 1), NODE, election(Optional.empty()), 1, 0, ""));
            on(TraceEvent.Kind.DELIVER, election(Optional.empty()));
        });
    }

    @Test
    void nameOneWrongMemberAmongFourWithoutAdvisingItsOrder() {
        listFourOthers();

        assertFalse(warnsAfterOneAnnouncementAt(Duration.ofMinutes(1)));
        assertTrue(conflicts.doubt().orElseThrow().contains(RIVAL.toString()));
    }

    @Test
    void adviseTheOrderThatThreeOfFourMembersShow() {
        listFourOthers();

        assertTrue(warnsAfterOneAnnouncementAt(
                Duration.ofMinutes(1), election(Optional.of(higher(1))), election(Optional.of(higher(2)))));
        assertTrue(conflicts.doubt().orElseThrow().contains(higher(2).toString()));
    }

    @Test
    void nameOnlyTheRivalThatKeepsAnnouncingItself() {
        ProcessId innocent = new ProcessId(5, 1_000_003);
        on(TraceEvent.Kind.DELIVER, new GroupMessage.Members(ImmutableMap.of(RIVAL, OTHER, innocent, OTHER)));
        on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.Joined(SELF, IdOrder.LARGEST));
        for (int round = 0; round < 2; round++) {
            warnsAfterOneAnnouncementAt(Duration.ZERO);
            on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.ElectionStarted());
        }

        String doubt = conflicts.doubt().orElseThrow();
        assertTrue(doubt.contains(RIVAL.toString()), doubt);
        assertFalse(doubt.contains(innocent.toString()), doubt);
    }

    @Test
    void haveNoDoubtIfTheRivalShowsTheSameOrder() {
        assertAdvice("--dialect", () -> on(TraceEvent.Kind.DELIVER, election(Optional.of(RIVAL))));

        assertEquals(Optional.empty(), conflicts.doubt());
    }

    @Test
    void concludeNothingFromUnansweredProbes() {
        listFourOthers();
        on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.Joined(SELF, IdOrder.LARGEST));
        on(TraceEvent.Kind.OBSERVATION, new ElectionObservation.ElectionStarted());
        on(TraceEvent.Kind.DELIVER, new GroupMessage.Ok(Optional.empty(), ImmutableMap.of(), Optional.empty()));
        on(TraceEvent.Kind.DELIVER, election(Optional.empty()));
        on(
                TraceEvent.Kind.DELIVER,
                new GroupMessage.Coordinator(Optional.empty(), Optional.empty(), ImmutableMap.of(), Optional.empty()));

        for (int probe = 0; probe < 5; probe++) {
            on(TraceEvent.Kind.SEND, new GroupMessage.Probe());
        }

        assertEquals(List.of(), conflicts.warnings());
        assertEquals(Optional.empty(), conflicts.doubt());
    }

    private static ProcessId higher(int days) {
        return new ProcessId(SELF.days() + days, 2_000_000);
    }

    private void listFourOthers() {
        on(
                TraceEvent.Kind.DELIVER,
                new GroupMessage.Members(ImmutableMap.of(
                        SELF, NODE, RIVAL, OTHER, higher(1), OTHER, higher(2), OTHER, higher(3), OTHER)));
    }
}
