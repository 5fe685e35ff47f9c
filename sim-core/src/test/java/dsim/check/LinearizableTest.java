package dsim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Collections2;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinearizableTest {

    private static final String ONE = "1";

    private final Linearizable check = new Linearizable("linearizable", Linearizable.Model.MAP);
    private final TraceEvent event = new TraceEvent();
    private long nanos;

    private void emit(String node, Operation operation) {
        nanos += 1_000_000_000;
        check.on(event.set(TraceEvent.Kind.OBSERVATION, nanos, Address.of(node, 1), operation));
    }

    private void write(String node, long id, String value) {
        emit(node, new Operation.Write(id, "x", value));
    }

    private void done(String node, long id, Optional<String> value) {
        emit(node, new Operation.Done(id, value));
    }

    private void read(String node, long id, Optional<String> value) {
        emit(node, new Operation.Read(id, "x"));
        done(node, id, value);
    }

    @Test
    void rejectsAStaleRead() {
        write("a", 1, ONE);
        done("a", 1, Optional.empty());
        read("b", 1, Optional.of(ONE));
        read("c", 1, Optional.empty());
        read("b", 2, Optional.of(ONE));

        Verdict verdict = check.verdict(nanos);

        assertEquals(
                "no order explains a write x = 1 (1.000 to 2.000 s), c read x -> nothing (5.000 to 6.000 s)",
                verdict.explanation());
        assertEquals(6_000_000_000L, verdict.atNanos());
    }

    @Test
    void acceptsAReadThatOverlapsTheWrite() {
        write("a", 1, ONE);
        read("b", 1, Optional.empty());
        read("b", 2, Optional.of(ONE));
        done("a", 1, Optional.empty());

        assertTrue(check.verdict(nanos).holds());
    }

    @Test
    void acceptsALateEffectOfAnUnfinishedWrite() {
        write("a", 1, ONE);
        read("b", 1, Optional.empty());
        read("b", 2, Optional.of(ONE));

        assertTrue(check.verdict(nanos).holds());
    }

    @Test
    void failsWithoutOperations() {
        assertEquals("no operations of clients were recorded", check.verdict(0).explanation());
    }

    @Test
    void decidesAlthoughManyWritesOverlap() {
        IntStream.range(0, 40).forEach(id -> write("a", id, "v" + id));
        IntStream.range(0, 40).forEach(id -> done("a", id, Optional.empty()));
        read("b", 1, Optional.empty());

        assertEquals(2, check.verdict(nanos).quoted().size());
    }

    /** The oracle tries all orders. */
    @Test
    @Tag("proof")
    void agreesWithAnExhaustiveSearch() {
        int contradictory = 0;
        for (int seed = 1; seed <= 2000; seed++) {
            ImmutableList<Call> calls = random(new Rng(StreamKey.of(Seed.of(seed), "history")));
            boolean isExplained = Collections2.permutations(calls).stream().anyMatch(LinearizableTest::isExplanation);

            assertEquals(
                    isExplained,
                    new HistorySearch().decide(calls) == HistorySearch.Result.EXPLAINED,
                    "seed " + seed + ": " + calls);
            contradictory += isExplained ? 0 : 1;
        }
        assertTrue(contradictory > 400 && contradictory < 1600, contradictory + " contradictory histories");
    }

    /** Five operations of three clients; some never end. */
    private static ImmutableList<Call> random(Rng rng) {
        List<Call> calls = new ArrayList<>();
        Map<Integer, Call> open = new HashMap<>();
        for (long position = 1; calls.size() < 5 || position < 14; position++) {
            int client = rng.below(3);
            Call ended = open.remove(client);
            if (ended != null) {
                ended.end(position, position, rng.chance(0.3) ? Optional.empty() : Optional.of("v" + rng.below(2)));
            } else if (calls.size() < 5) {
                Operation operation = rng.chance(0.5)
                        ? new Operation.Read(position, "x")
                        : rng.chance(0.8)
                                ? new Operation.Write(position, "x", "v" + rng.below(2))
                                : new Operation.Remove(position, "x");
                Call call = new Call(Address.of("c" + client, 1), operation, position, position);
                open.put(client, call);
                calls.add(call);
            }
        }
        return ImmutableList.copyOf(calls);
    }

    private static boolean isExplanation(List<Call> order) {
        Optional<String> value = Optional.empty();
        for (int i = 0; i < order.size(); i++) {
            Call call = order.get(i);
            if (order.subList(i + 1, order.size()).stream().anyMatch(later -> later.end() < call.begin())) {
                return false;
            } else if (!call.isRead()) {
                value = call.written();
            } else if (call.end() < Long.MAX_VALUE && !call.sought().equals(value)) {
                return false;
            }
        }
        return true;
    }
}
