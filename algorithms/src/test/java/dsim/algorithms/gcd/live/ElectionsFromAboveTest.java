package dsim.algorithms.gcd.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A higher member that sends its ELECTION to this member, and then waits for it, has the opposite order.
class ElectionsFromAboveTest {

    private static final ProcessId SELF = new ProcessId(100, 1_000_001);
    private static final ProcessId LOWER = new ProcessId(40, 1_000_002);
    private static final ProcessId HIGHER = new ProcessId(200, 1_000_003);
    private static final ProcessId HIGHEST = new ProcessId(300, 1_000_004);
    private static final Address NODE = Address.of("p1", 1);
    private static final Address OTHER = Address.of("other", 1);

    private final OrderConflicts conflicts = new OrderConflicts();

    private void observe(ElectionObservation observation) {
        conflicts.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, NODE, OTHER, observation, 1, 0, ""));
    }

    private void receive(GroupMessage message) {
        conflicts.on(new TraceEvent().set(TraceEvent.Kind.DELIVER, 0, NODE, OTHER, message, 1, 0, ""));
    }

    private void startAmong(IdOrder order, ProcessId... others) {
        receive(new GroupMessage.Members(ImmutableMap.<ProcessId, Address>builder()
                .put(SELF, NODE)
                .putAll(Maps.toMap(List.of(others), _ -> OTHER))
                .buildOrThrow()));
        observe(new ElectionObservation.Joined(SELF, order));
        observe(new ElectionObservation.ElectionStarted());
    }

    private void receiveElection(Optional<ProcessId> from) {
        receive(new GroupMessage.Election(from, Optional.empty(), ImmutableMap.of(), Optional.empty()));
    }

    private void receiveAnnouncement(Optional<ProcessId> leader) {
        receive(new GroupMessage.Coordinator(leader, Optional.empty(), ImmutableMap.of(), Optional.empty()));
    }

    private void timeOut() {
        observe(new ElectionObservation.ElectionRestarted());
    }

    private List<ProcessId> suspects() {
        return Stream.of(SELF, LOWER, HIGHER, HIGHEST)
                .filter(id -> conflicts.doubt().orElse("").contains(id.toString()))
                .toList();
    }

    private boolean advises(String option) {
        return conflicts.warnings().stream().anyMatch(warning -> warning.contains(option));
    }

    @ParameterizedTest
    @CsvSource({"LARGEST, --order smallest, fewest days", "SMALLEST, --order largest, most days"})
    void showTheOppositeOrderOnceTheElectionTimesOut(IdOrder order, String option, String winner) {
        ProcessId above = order == IdOrder.LARGEST ? HIGHER : LOWER;
        startAmong(order, above);
        receiveElection(Optional.of(above));
        assertEquals(Optional.empty(), conflicts.doubt());

        timeOut();

        assertEquals(List.of(above), suspects());
        assertTrue(advises(option));
        assertTrue(conflicts.doubt().orElseThrow().contains(winner));
    }

    @Test
    void areNoReasonToChangeTheOrderIfOnlyHalfOfTheOthersSendThem() {
        startAmong(IdOrder.LARGEST, LOWER, HIGHER);
        receiveElection(Optional.of(HIGHER));
        timeOut();

        assertEquals(List.of(HIGHER), suspects());
        assertFalse(advises("--order"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void areNotSuspectedIfALowerMemberMayHaveSentTheElection(boolean isNamed) {
        startAmong(IdOrder.LARGEST, LOWER, HIGHER);
        receiveElection(isNamed ? Optional.of(LOWER) : Optional.empty());
        timeOut();

        assertEquals(Optional.empty(), conflicts.doubt());
    }

    /// The same member may ask in each round, so only the ELECTIONs of one round count as different members.
    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void areCountedPerRoundIfTheyNameNoSender(int perRound, boolean isMajority) {
        startAmong(IdOrder.LARGEST, HIGHER, HIGHEST);
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, perRound).forEach(_ -> receiveElection(Optional.empty()));
            timeOut();
        }

        assertEquals(List.of(HIGHER, HIGHEST), suspects());
        assertEquals(isMajority, advises("--order smallest"));
    }

    @Test
    void areForgottenOnceThisMemberFollowsALeader() {
        startAmong(IdOrder.LARGEST, HIGHER);
        receiveElection(Optional.of(HIGHER));
        timeOut();

        observe(new ElectionObservation.AcceptedLeader(HIGHER));
        timeOut();

        assertEquals(Optional.empty(), conflicts.doubt());
    }

    @Test
    void leaveNoDoubtOnceThisMemberLeads() {
        startAmong(IdOrder.LARGEST, HIGHER);
        receiveElection(Optional.of(HIGHER));
        timeOut();

        observe(new ElectionObservation.BecameLeader(SELF));

        assertEquals(Optional.empty(), conflicts.doubt());
    }

    @Test
    void areNotConcludedFromTheAnnouncementsOfAHigherMember() {
        startAmong(IdOrder.LARGEST, HIGHER);
        for (int round = 0; round < 3; round++) {
            receiveAnnouncement(Optional.of(HIGHER));
            timeOut();
        }

        assertEquals(List.of(), conflicts.warnings());
    }

    /// If a higher member answers, an ELECTION without a sender may have come from above, and shows no order.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void remainPossibleIfAHigherMemberAnswers(boolean isAnswerInElection) {
        GroupMessage ok = new GroupMessage.Ok(Optional.empty(), ImmutableMap.of(), Optional.empty());
        startAmong(IdOrder.LARGEST, LOWER, HIGHER);
        if (!isAnswerInElection) {
            observe(new ElectionObservation.BecameLeader(SELF));
        }
        receive(ok);
        receiveElection(Optional.empty());
        contestTwice(Optional.of(LOWER));

        assertEquals(isAnswerInElection ? List.of(LOWER) : List.of(), suspects());
        assertEquals(!isAnswerInElection, advises("--dialect"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void areToldFromElectionsFromBelowIfTheAnnouncementsNameNobody(boolean isFromAbove) {
        startAmong(IdOrder.LARGEST, LOWER, HIGHER);
        receiveElection(Optional.of(isFromAbove ? HIGHER : LOWER));
        contestTwice(Optional.empty());

        assertEquals(isFromAbove, conflicts.doubt().isPresent());
        assertEquals(!isFromAbove, advises("--dialect"));
    }

    @Test
    void blameNoMemberOfThisRunAndSayHowManyOthersSentThem() {
        ProcessId own = new ProcessId(250, 1_000_005);
        ElectionObservation joined = new ElectionObservation.Joined(own, IdOrder.LARGEST);
        conflicts.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, Address.of("p2", 1), NODE, joined, 1, 0, ""));
        startAmong(IdOrder.LARGEST, HIGHER, own, HIGHEST);
        receiveElection(Optional.empty());
        timeOut();

        String doubt = conflicts.doubt().orElseThrow();
        assertEquals(List.of(HIGHER, HIGHEST), suspects());
        assertFalse(doubt.contains(own.toString()), doubt);
        assertTrue(doubt.contains("at least 1 "), doubt);
    }

    private void contestTwice(Optional<ProcessId> rival) {
        for (int round = 0; round < 2; round++) {
            observe(new ElectionObservation.BecameLeader(SELF));
            receiveAnnouncement(rival);
            observe(new ElectionObservation.ElectionStarted());
        }
    }
}
