package dsim.algorithms.bully;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.upTo;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bully.BullyElection.Timer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.SmallWorld;
import dsim.algorithms.election.SmallWorld.Refusal;
import dsim.algorithms.election.history.ElectionChecks;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionMessages;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.check.Condition;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What theory says of the cost of Bully elections. The closed forms are those of the textbooks; a group is measured beside. */
class BullyTheoryTest {

    static IntStream sizes() {
        return IntStream.rangeClosed(2, 64);
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("sizes")
    void matchesTheMeasuredCostAfterACrash(int n) {
        for (int i = 1; i < n; i++) {
            Measurement group = new Measurement(electorate(n), Refusal.SILENT);
            group.world.crash(p(n));
            group.world.tell(p(i), new StartElection());
            group.world.run();

            assertEquals(BullyTheory.coordinatorCrashed(n, i), group.messages.cost(), "process " + i + " notices");
            assertTrue(group.agreed.holds(), group.agreed::explanation);
        }
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("proof")
    void matchesTheMeasuredCostOfAFalseAlarm(int n) {
        for (int i = 1; i <= n; i++) {
            Measurement group = new Measurement(electorate(n), Refusal.SILENT);
            group.world.tell(p(i), new StartElection());
            group.world.run();

            assertEquals(BullyTheory.falseAlarm(n, i), group.messages.cost(), "process " + i + " notices");
            assertTrue(group.agreed.holds(), group.agreed::explanation);
        }
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void matchesTheMeasuredCostIfAllNodesStart(int n) {
        Measurement group = new Measurement(electorate(n), Refusal.SILENT);
        group.world.crash(p(n));
        for (int i = 1; i < n; i++) {
            group.world.tell(p(i), new StartElection());
        }
        group.world.run();

        assertEquals(BullyTheory.coordinatorCrashedAllNotice(n), group.messages.cost());
        assertTrue(group.agreed.holds(), group.agreed::explanation);
    }

    @ParameterizedTest
    @EnumSource
    void holdsForEachOrderAndTransport(IdOrder order) {
        for (Refusal refusal : Refusal.values()) {
            Measurement group = new Measurement(electorate(order, 10), refusal);
            group.world.crash(p(10));
            group.world.tell(p(5), new StartElection());
            group.world.run();

            assertEquals(BullyTheory.coordinatorCrashed(10, 5), group.messages.cost());
        }
    }

    @Test
    void givesTheTotalsOfTheTextbooks() {
        for (int n = 2; n <= 64; n++) {
            double sum = 0;
            for (int i = 1; i < n; i++) {
                int d = n - i;
                sum += BullyTheory.coordinatorCrashed(n, i).total().all();
                assertEquals(
                        d * d + n - 1,
                        BullyTheory.coordinatorCrashed(n, i).total().all());
                assertEquals(
                        d * (d + 1) + n - 1,
                        BullyTheory.falseAlarm(n, i).total().all());
            }
            assertEquals(n * n - n, BullyTheory.coordinatorCrashed(n, 1).total().all());
            assertEquals(sum / (n - 1), BullyTheory.coordinatorCrashedMean(n), 1e-9);
        }
    }

    @Test
    void statesTheCostInEachConvention() {
        ElectionCost cost = BullyTheory.coordinatorCrashed(10, 5);

        assertEquals(
                ImmutableMap.builder()
                        .put("ELECTION", 15.0)
                        .put("ELECTION-to-dead", 5.0)
                        .put("OK", 10.0)
                        .put("OK-to-dead", 0.0)
                        .put("COORDINATOR", 9.0)
                        .put("COORDINATOR-to-dead", 1.0)
                        .put("total", 34.0)
                        .put("total-to-dead", 6.0)
                        .buildOrThrow(),
                cost.parts());
    }

    @Test
    void refusesImpossibleStarters() {
        assertAll(
                () -> assertThrows(IllegalArgumentException.class, () -> BullyTheory.coordinatorCrashed(1, 1)),
                () -> assertThrows(IllegalArgumentException.class, () -> BullyTheory.coordinatorCrashed(5, 5)),
                () -> assertThrows(IllegalArgumentException.class, () -> BullyTheory.coordinatorCrashed(5, 0)),
                () -> assertThrows(IllegalArgumentException.class, () -> BullyTheory.coordinatorCrashedMean(1)),
                () -> assertThrows(IllegalArgumentException.class, () -> BullyTheory.falseAlarm(5, 6)));
    }

    /** A group with a leader, without probes, and with a message counter. */
    private static final class Measurement {

        private final SmallWorld<BullyMessage, Timer> world;
        private final ElectionMessages messages;
        private final Condition agreed;

        Measurement(Electorate electorate, Refusal refusal) {
            Bully.Config config = new Bully.Config(
                    Duration.ofSeconds(1),
                    Optional.of(Duration.ofSeconds(5)),
                    Optional.empty(),
                    InitialLeader.HIGHEST,
                    USUAL,
                    Bully.Config.Bug.NONE);
            world = new SmallWorld<>(
                    upTo(electorate.members().size()), BullyElection.factory(electorate, config), refusal);
            messages = world.listen(new ElectionMessages(BullyMessage.COUNTED, BullyMessage.PROBES));
            agreed = world.listen(ElectionChecks.leaderAgreed(world.listen(new Leadership())));
            world.startAll();
        }
    }
}
