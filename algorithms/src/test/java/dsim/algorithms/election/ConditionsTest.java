package dsim.algorithms.election;

import static dsim.algorithms.election.Processes.p;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.election.history.AtMostOneLeader;
import dsim.algorithms.election.history.ElectionChecks;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.check.Condition;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What is said of elections, of runs that are made up. */
class ConditionsTest {

    private static final ProcessId ONE = ProcessId.of(1);
    private static final ProcessId TWO = ProcessId.of(2);
    private static final ProcessId THREE = ProcessId.of(3);

    @Nested
    class LeadershipTest {

        private final Leadership leadership = new Leadership();
        private final Story story = new Story(leadership)
                .joins(p(1), ONE)
                .joins(p(2), TWO)
                .notes(p(1), new AcceptedLeader(TWO))
                .notes(p(2), new BecameLeader(TWO));

        @Test
        void listsLeadersInTheOrderInWhichTheyBegan() {
            assertEquals(List.of(p(2)), leadership.holders());

            story.notes(p(1), new BecameLeader(ONE)).notes(p(2), new BecameLeader(TWO));

            assertEquals(List.of(p(2), p(1)), leadership.holders());
        }

        @Test
        void endsWhenTheLeaderFollowsElectsOrCrashes() {
            story.notes(p(2), new ElectionStarted());
            assertEquals(List.of(), leadership.holders());
            story.notes(p(2), new BecameLeader(TWO)).notes(p(2), new AcceptedLeader(THREE));
            assertEquals(List.of(), leadership.holders());
            story.notes(p(2), new BecameLeader(TWO)).happens(Kind.CRASH, p(2));
            assertEquals(List.of(), leadership.holders());
        }

        @Test
        void isSuspendedDuringAPause() {
            story.happens(Kind.PAUSE, p(2));
            assertEquals(List.of(), leadership.holders());

            story.happens(Kind.RESUME, p(2));

            assertEquals(List.of(p(2)), leadership.holders());
        }

        @Test
        void doesNotResumeAfterACrashDuringAPause() {
            story.happens(Kind.PAUSE, p(2)).happens(Kind.CRASH, p(2)).happens(Kind.RESUME, p(2));

            assertEquals(List.of(), leadership.holders());
        }

        @Test
        void ignoresNodesThatDoNotElect() {
            story.happens(Kind.START, p(9)).happens(Kind.CRASH, p(9)).notes(p(8), new BecameLeader(THREE));

            assertEquals(List.of(p(2)), leadership.holders());
        }
    }

    @Nested
    class AtMostOneLeaderTest {

        private final Leadership leadership = new Leadership();
        private final AtMostOneLeader condition = new AtMostOneLeader(leadership, Duration.ofSeconds(1));
        private final Story story = new Story(leadership, condition)
                .joins(p(1), ONE)
                .joins(p(2), TWO)
                .joins(p(3), THREE)
                .at(1)
                .notes(p(1), new BecameLeader(ONE));

        @Test
        void allowsAHandoverUpToItsBound() {
            story.at(2).notes(p(2), new BecameLeader(TWO)).at(3).notes(p(3), new AcceptedLeader(TWO));
            assertTrue(condition.holds());

            story.at(3.001).notes(p(3), new LeaderLost(TWO));

            assertFalse(condition.holds());
            assertEquals(
                    "p1 (1) and p2 (2) have both led since 2.000 s, but only 1.000 s are allowed for a handover",
                    condition.explanation());
            assertEquals(p(2), condition.node());
        }

        @Test
        void measuresTheOverlapOfTheFirstTwoLeaders() {
            story.at(2)
                    .notes(p(2), new BecameLeader(TWO))
                    .at(2.9)
                    .notes(p(3), new BecameLeader(THREE))
                    .notes(p(1), new AcceptedLeader(THREE))
                    .at(3.5)
                    .happens(Kind.TIMER, p(1));

            assertTrue(condition.holds(), condition::explanation);
            story.at(4).happens(Kind.TIMER, p(1));
            assertFalse(condition.holds());
        }

        @Test
        void holdsAgainWhenOneLeaderCrashes() {
            story.at(2).notes(p(2), new BecameLeader(TWO)).at(9).happens(Kind.CRASH, p(1));
            assertFalse(condition.holds(), "the crash has ended an overlap of 7 s");

            condition.onEndOfRun(Duration.ofSeconds(10).toNanos());

            assertTrue(condition.holds());
            assertEquals(
                    "a node took the lead 2 times; two leaders for at most 7.000 s; 1.000 s are allowed for a handover",
                    condition.explanation());
            assertEquals(TraceEvent.noNode(), condition.node());
        }

        @Test
        void refusesANegativeHandover() {
            assertThrows(
                    IllegalArgumentException.class, () -> new AtMostOneLeader(new Leadership(), Duration.ofNanos(-1)));
        }
    }

    @Nested
    class TwoLeadersTest {

        private final Leadership leadership = new Leadership();
        private final Condition condition = ElectionChecks.leadersAtLeast(2, leadership);
        private final Story story =
                new Story(leadership, condition).joins(p(1), ONE).joins(p(2), TWO);

        @Test
        void holdsWhileTwoNodesLead() {
            assertEquals("no node leads", condition.explanation());
            story.notes(p(1), new BecameLeader(ONE));
            assertFalse(condition.holds());
            assertEquals("p1 (1) leads alone", condition.explanation());

            story.notes(p(2), new BecameLeader(TWO));

            assertTrue(condition.holds());
            assertEquals("p1 (1) and p2 (2) both lead", condition.explanation());
            assertEquals(p(2), condition.node());
        }
    }

    @Nested
    class LeaderAgreedTest {

        private final Leadership leadership = new Leadership();
        private final Condition condition = ElectionChecks.leaderAgreed(leadership);
        private final Story story = new Story(leadership, condition)
                .joins(p(1), ONE)
                .joins(p(2), TWO)
                .joins(p(3), THREE)
                .notes(p(3), new BecameLeader(THREE))
                .notes(p(1), new AcceptedLeader(THREE))
                .notes(p(2), new AcceptedLeader(THREE));

        private void assertObjection(String says, int node) {
            assertFalse(condition.holds());
            assertEquals(says, condition.explanation());
            assertEquals(p(node), condition.node());
        }

        @Test
        void holdsWhenAllNodesFollowTheLeader() {
            assertTrue(condition.holds());
            assertEquals("p3 (3) leads, and all 3 live nodes know it", condition.explanation());
            assertEquals(TraceEvent.noNode(), condition.node());
        }

        @Test
        void reportsANodeWithoutALeader() {
            story.notes(p(2), new LeaderLost(THREE));

            assertObjection("p2 (2) knows no leader", 2);
        }

        @Test
        void reportsAFollowerOfACrashedNode() {
            story.happens(Kind.CRASH, p(3));

            assertObjection("p1 (1) follows p3, which does not lead", 1);
        }

        @Test
        void reportsAFollowerOfAPausedNode() {
            story.happens(Kind.PAUSE, p(3));

            assertObjection("p1 (1) follows p3, which does not lead", 1);
        }

        @Test
        void reportsASecondLeader() {
            story.notes(p(2), new BecameLeader(TWO));

            assertObjection("p2 (2) leads, and so does p3 (3)", 2);
        }

        @Test
        void ignoresCrashedAndPausedNodes() {
            story.notes(p(1), new LeaderLost(THREE))
                    .notes(p(2), new LeaderLost(THREE))
                    .happens(Kind.CRASH, p(1))
                    .happens(Kind.PAUSE, p(2));

            assertTrue(condition.holds(), condition::explanation);
        }

        @Test
        void includesARestartedNodeAtOnce() {
            story.happens(Kind.CRASH, p(1));
            assertTrue(condition.holds());

            story.happens(Kind.START, p(1));

            assertObjection("p1 (1) knows no leader", 1);
        }

        @Test
        void doesNotHoldWithoutLiveNodes() {
            story.happens(Kind.CRASH, p(1)).happens(Kind.CRASH, p(2)).happens(Kind.CRASH, p(3));

            assertFalse(condition.holds());
            assertEquals("no running node takes part in the election", condition.explanation());
        }
    }

    @Nested
    class LowerNeverLeadsTest {

        private final Condition condition = ElectionChecks.lowerNeverLeads();
        private final Story story = new Story(condition).joins(p(2), TWO);

        @Test
        void holdsWhileAllNodesFollowHigherOnes() {
            story.notes(p(2), new AcceptedLeader(THREE));

            assertTrue(condition.holds());
            assertEquals("1 node followed a leader, and none a lower one", condition.explanation());
            assertEquals(TraceEvent.noNode(), condition.node());
        }

        @Test
        void staysViolatedAfterANodeFollowedALowerOne() {
            story.notes(p(2), new AcceptedLeader(ONE)).notes(p(2), new AcceptedLeader(THREE));

            assertFalse(condition.holds());
            assertEquals("p2 (2) follows 1, which is below it (largest wins)", condition.explanation());
            assertEquals(p(2), condition.node());
        }

        @Test
        void usesTheOrderOfEachNode() {
            story.notes(p(2), new Joined(TWO, IdOrder.SMALLEST), new AcceptedLeader(ONE));
            assertTrue(condition.holds());

            story.notes(p(2), new AcceptedLeader(THREE));

            assertEquals("p2 (2) follows 3, which is below it (smallest wins)", condition.explanation());
        }
    }

    @Nested
    class ElectionWasRestartedTest {

        private final Condition condition = ElectionChecks.electionRestarted();

        @Test
        void holdsAfterTheFirstRestart() {
            Story story = new Story(condition).joins(p(1), ONE).notes(p(1), new ElectionStarted());
            assertFalse(condition.holds());
            assertEquals("no node restarted its election", condition.explanation());

            story.notes(p(1), new ElectionRestarted()).notes(p(1), new ElectionRestarted());

            assertTrue(condition.holds());
            assertEquals("p1 restarted its election, the last of 2 restarts", condition.explanation());
            assertEquals(p(1), condition.node());
        }
    }
}
