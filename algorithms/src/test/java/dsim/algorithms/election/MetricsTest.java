package dsim.algorithms.election;

import static dsim.algorithms.election.Processes.p;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionCost.Count;
import dsim.algorithms.election.history.ElectionMessages;
import dsim.algorithms.election.history.LeaderlessPeriods;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.check.Metric;
import dsim.trace.TraceEvent.Kind;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What is measured of elections, in runs that are made up. */
class MetricsTest {

    private static final ProcessId ONE = ProcessId.of(1);
    private static final ProcessId TWO = ProcessId.of(2);

    @Nested
    class ElectionMessagesTest {

        private final ElectionMessages metric = new ElectionMessages(
                ImmutableMap.of(String.class, ElectionCost.ELECTION, Integer.class, ElectionCost.OK),
                ImmutableMap.of(Long.class, "PROBE"));

        @Test
        void countsByTypeAndThoseToDeadNodesSeparately() {
            new Story(metric)
                    .happens(Kind.CRASH, p(2))
                    .sends(p(1), p(2), "vote")
                    .happens(Kind.START, p(2))
                    .sends(p(1), p(2), "vote")
                    .sends(p(2), p(1), 7)
                    .sends(p(2), p(1), 7L)
                    .sends(p(2), p(1), 'x');

            assertEquals(
                    new ElectionCost(
                            ImmutableMap.of(ElectionCost.ELECTION, new Count(2, 1), ElectionCost.OK, new Count(1, 0))),
                    metric.cost());
            assertEquals(
                    ImmutableMap.builder()
                            .put("ELECTION", 2.0)
                            .put("ELECTION-to-dead", 1.0)
                            .put("OK", 1.0)
                            .put("OK-to-dead", 0.0)
                            .put("total", 3.0)
                            .put("total-to-dead", 1.0)
                            .put("PROBE", 1.0)
                            .buildOrThrow(),
                    metric.measurement().parts());
            assertEquals(OptionalDouble.of(3), metric.measurement().value());
            assertEquals(3, metric.measurement().samples());
        }

        @Test
        void doesNotCountDuplicates() {
            new Story(metric).happens(Kind.DUPLICATE, p(1)).happens(Kind.DELIVER, p(1));

            assertEquals(0, metric.measurement().samples());
        }
    }

    @Nested
    class LeaderlessPeriodsTest {

        private final Leadership leadership = new Leadership();
        private final LeaderlessPeriods periods = new LeaderlessPeriods(leadership);
        private final Metric duration = Metric.of(periods::duration);
        private final Metric count = Metric.of(periods::count);
        private final Story story = new Story(leadership, periods)
                .joins(p(1), ONE)
                .joins(p(2), TWO)
                .notes(p(1), new AcceptedLeader(TWO))
                .notes(p(2), new BecameLeader(TWO));

        @Test
        void haveNoSamplesWithoutElections() {
            assertEquals(0, duration.measurement().samples());
            assertEquals(OptionalDouble.empty(), duration.measurement().value());
            assertEquals(ImmutableMap.of(), duration.measurement().parts());
            assertEquals(0, count.measurement().samples());
            assertEquals(OptionalDouble.of(0), count.measurement().value());
        }

        @Test
        void lastFromTheFirstMissedLeaderUntilAllAgree() {
            story.at(1)
                    .notes(p(1), new LeaderLost(TWO))
                    .at(2)
                    .notes(p(1), new ElectionStarted())
                    .notes(p(2), new ElectionStarted())
                    .at(3)
                    .notes(p(1), new ElectionRestarted())
                    .notes(p(2), new BecameLeader(TWO))
                    .at(3.5)
                    .notes(p(1), new AcceptedLeader(TWO))
                    .at(10)
                    .notes(p(2), new ElectionStarted(), new BecameLeader(TWO))
                    .at(20)
                    .notes(p(1), new ElectionStarted());

            assertEquals(2, duration.measurement().samples());
            assertEquals(OptionalDouble.of(2.5), duration.measurement().value());
            assertEquals(
                    ImmutableMap.of("min", 0.0, "mean", 1.25, "max", 2.5),
                    duration.measurement().parts());
            assertEquals(OptionalDouble.of(3), count.measurement().value());
            assertEquals(
                    ImmutableMap.of("leaderless", 3.0, "agreed", 2.0, "elections", 4.0, "restarted", 1.0),
                    count.measurement().parts());
        }
    }
}
