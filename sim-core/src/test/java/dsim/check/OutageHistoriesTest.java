package dsim.check;

import static dsim.check.RandomHistory.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.testkit.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Histories in which many requests wait together or time out.
class OutageHistoriesTest {

    @ParameterizedTest
    @CsvSource({"0, false", "3, false", "0, true", "3, true"})
    @Tag("proof")
    void agreesWithBruteForceIfOneAnswerIsChanged(int values, boolean hasCas) {
        int failures = 0;
        int seeds = Integer.getInteger("histories", Sample.BEFORE_RELEASE.of(3000));
        for (int seed = 0; seed < seeds; seed++) {
            List<Operation> history = new RandomHistory(2 + seed % 3, values, 0.2, hasCas).draw(9, seed);
            changeAnAnswer(history, new Random(seed));
            boolean isExplained = CompareAndSetTest.isExplained(history, Optional.empty());

            assertEquals(isExplained, verdict(history).holds(), history::toString);
            failures += isExplained ? 0 : 1;
        }
        assertTrue(failures > seeds / 20, failures + " failures");
    }

    private static void changeAnAnswer(List<Operation> history, Random random) {
        int id = random.nextInt(9);
        boolean isCas = history.stream().anyMatch(each -> each.id() == id && each instanceof Operation.CompareAndSet);
        String answer = isCas ? RandomHistory.answer(random.nextBoolean()) : "v" + random.nextInt(3);
        history.replaceAll(each ->
                each.id() == id && each instanceof Operation.Done ? new Operation.Done(id, Optional.of(answer)) : each);
    }

    @ParameterizedTest
    @CsvSource({
        "10000, 100, 0, false",
        "10000, 5, 5, false",
        "10000, 5, 5, true",
        "2000, 10, 0, true",
        "1000, 30, 5, false",
        "1000, 30, 5, true",
        "1000, 30, 200, false"
    })
    @Tag("proof")
    void decidesLongHistoriesInBothDirections(int operations, int clients, int values, boolean hasCas) {
        List<Operation> history = new RandomHistory(clients, values, 0.05, hasCas).draw(operations, 1);
        long end = history.size();

        assertEquals(
                List.of(end + 1, end + 3, end + 5),
                verdict(RandomHistory.withStaleRead(history)).quoted());
        assertTrue(verdict(history).holds());
    }

    @Test
    void acceptsRetriesOfManyClients() {
        List<Operation> history = new ArrayList<>();
        for (Operation each : new RandomHistory(100, 0, 0.05, false).draw(5000, 1)) {
            if (each instanceof Operation.Write write && write.id() % 20 == 1) {
                history.add(new Operation.Write(-write.id(), "", write.value()));
            }
            history.add(each);
        }

        assertTrue(verdict(history).holds());
    }

    @Test
    @Tag("release")
    void givesUpOnAHardHistoryButStillFindsAContradictionInAnotherKey() {
        List<Operation> history = new RandomHistory(100, 0, 0.05, true).draw(10_000, 1);
        assertEquals(0, verdict(history).evaluated());

        history.add(new Operation.Read(-1, "y"));
        history.add(new Operation.Done(-1, Optional.of("v1")));
        assertEquals(List.of(history.size() - 1L), verdict(history).quoted());
    }

    @Test
    @Tag("proof")
    void findsAWrongComparisonAfterManyTimeouts() {
        List<Operation> history = new RandomHistory(3, 5, 0.2, true).draw(500, 1);
        for (int id = -3; id < 0; id++) {
            history.add(new Operation.CompareAndSet(id, "", Optional.of("a"), Optional.of("b")));
        }
        history.add(new Operation.Write(-4, "", "a"));
        history.add(new Operation.Done(-4, Optional.empty()));
        history.add(new Operation.CompareAndSet(-5, "", Optional.of("a"), Optional.of("c")));
        history.add(new Operation.Done(-5, Optional.of("false")));
        history.add(new Operation.Read(-6, ""));
        history.add(new Operation.Done(-6, Optional.of("a")));

        assertTrue(verdict(history).quoted().contains(history.size() - 1L));
    }

    @Test
    void quotesOnlyTheLastWriteOfARepeatedValue() {
        List<Operation> history = new ArrayList<>();
        for (int id = 0; id < 600; id++) {
            history.add(new Operation.Write(id, "", "v" + id % 3));
            history.add(new Operation.Done(id, Optional.empty()));
        }
        history.add(new Operation.Read(600, ""));
        history.add(new Operation.Done(600, Optional.of("v1")));

        assertEquals(List.of(1197L, 1199L, 1201L), verdict(history).quoted());
    }

    @Test
    void pointsToTheInitialValueIfTheFirstReadFindsOne() {
        Verdict verdict = verdict(List.of(new Operation.Read(1, ""), new Operation.Done(1, Optional.of("0"))));

        assertFalse(verdict.holds());
        assertTrue(verdict.explanation().contains("initial value"));
    }

    @Test
    void isVacuousIfEveryWriteIsRejected() {
        assertTrue(verdict(List.of(
                        new Operation.Write(1, "", "a"),
                        new Operation.Failed(1),
                        new Operation.Read(2, ""),
                        new Operation.Done(2, Optional.empty())))
                .isVacuous());
    }
}
