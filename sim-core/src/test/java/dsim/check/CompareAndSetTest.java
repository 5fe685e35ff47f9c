package dsim.check;

import static dsim.check.RandomHistory.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Histories with compare-and-set and failed operations, compared with a search through all orders.
class CompareAndSetTest {

    private static final Optional<String> TRUE = Optional.of("True");
    private static final Optional<String> FALSE = Optional.of("FALSE");

    private static Optional<String> value(int number) {
        return number == 0 ? Optional.empty() : Optional.of("v" + number);
    }

    @Tag("proof")
    @Test
    void failsAtTheFirstAnswerThatNoOrderExplains() {
        int failures = 0;
        for (int seed = 0; seed < 4000; seed++) {
            List<Operation> history = random(new Random(seed));
            OptionalInt first = IntStream.rangeClosed(1, history.size())
                    .filter(size -> !isExplained(history.subList(0, size), Optional.empty()))
                    .findFirst();

            Verdict verdict = verdict(history);

            assertEquals(first.isEmpty(), verdict.holds(), "seed " + seed);
            assertEquals(first.orElse(history.size()), verdict.atNanos(), "seed " + seed + ": " + history);
            failures += verdict.holds() ? 0 : 1;
        }
        assertTrue(failures > 800 && failures < 3200, failures + " failures");
    }

    private static List<Operation> random(Random random) {
        List<Operation> history = new ArrayList<>();
        Map<Integer, Operation> open = new HashMap<>();
        for (int id = 0; id < 12; id++) {
            int client = random.nextInt(3);
            Operation begun = open.remove(client);
            if (begun == null) {
                Operation next = switch (random.nextInt(5)) {
                    case 0 -> new Operation.Read(id, "");
                    case 1, 2 -> new Operation.Write(id, "", "v" + (1 + random.nextInt(4)));
                    default -> new Operation.CompareAndSet(id, "", value(random.nextInt(3)), value(random.nextInt(3)));
                };
                open.put(client, next);
                history.add(next);
            } else if (random.nextInt(6) == 0) {
                history.add(new Operation.Failed(begun.id()));
            } else if (random.nextInt(5) > 0) {
                Optional<String> swapped = random.nextBoolean() ? TRUE : FALSE;
                history.add(new Operation.Done(
                        begun.id(), begun instanceof Operation.CompareAndSet ? swapped : value(random.nextInt(3))));
            }
        }
        return history;
    }

    private static boolean isEnd(Operation event) {
        return event instanceof Operation.Done || event instanceof Operation.Failed;
    }

    /// Tries each operation that begins before the first end as the first one to take effect.
    static boolean isExplained(List<Operation> history, Optional<String> stored) {
        return history.isEmpty()
                || history.stream()
                        .takeWhile(event -> !isEnd(event))
                        .anyMatch(first -> isExplainedAfter(first, history, stored));
    }

    private static boolean isExplainedAfter(Operation first, List<Operation> history, Optional<String> stored) {
        List<Operation> rest =
                history.stream().filter(event -> event.id() != first.id()).toList();
        Predicate<Optional<String>> mayReturn =
                result -> rest.size() == history.size() - 1 || history.contains(new Operation.Done(first.id(), result));
        if (history.contains(new Operation.Failed(first.id()))) {
            return isExplained(rest, stored);
        } else if (first instanceof Operation.Write write) {
            return isExplained(rest, Optional.of(write.value()));
        } else if (first instanceof Operation.CompareAndSet cas) {
            boolean swaps = cas.expected().equals(stored);
            return mayReturn.test(swaps ? TRUE : FALSE) && isExplained(rest, swaps ? cas.value() : stored);
        }
        return mayReturn.test(stored) && isExplained(rest, stored);
    }

    @Test
    void quotesOnlyTheEndOfALongCounter() {
        List<Operation> history = new ArrayList<>();
        for (int id = 0; id <= 50; id++) {
            int from = Math.min(id, 49);
            history.add(new Operation.CompareAndSet(id, "", value(from), value(from + 1)));
            history.add(new Operation.Done(id, TRUE));
        }

        assertEquals(List.of(97L, 99L, 101L), verdict(history).quoted());
    }

    @Test
    void decidesAlthoughManyUnansweredWritesCouldExplainAMismatch() {
        List<Operation> history = new ArrayList<>();
        IntStream.range(10, 50).forEach(id -> history.add(new Operation.Write(id, "", "v" + id)));
        history.addAll(List.of(
                new Operation.CompareAndSet(1, "", value(0), value(1)),
                new Operation.Done(1, FALSE),
                new Operation.Read(2, ""),
                new Operation.Done(2, value(1))));

        assertEquals(List.of(41L, 43L), verdict(history).quoted());
    }

    @Test
    void hasNoEvidenceFromAnUnclearResultOrAFailedRead() {
        assertEquals(
                0,
                verdict(List.of(
                                new Operation.CompareAndSet(1, "", value(0), value(1)),
                                new Operation.Done(1, value(1))))
                        .evaluated());
        assertEquals(
                0,
                verdict(List.of(new Operation.Read(1, ""), new Operation.Failed(1)))
                        .evaluated());
    }
}
