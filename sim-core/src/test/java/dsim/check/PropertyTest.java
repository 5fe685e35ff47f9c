package dsim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PropertyTest {

    private static final Address A = Address.of("a", 1);
    private static final Address B = Address.of("b", 1);

    private long seconds;

    private void emit(Condition condition, Address node, Object what) {
        TraceEvent.Kind kind = what instanceof TraceEvent.Kind given ? given : TraceEvent.Kind.OBSERVATION;
        condition.on(new TraceEvent().set(kind, ++seconds * 1_000_000_000, node, what));
    }

    @Test
    void agreementRemembersADecisionAcrossARestart() {
        Condition agreement = Property.agreement();
        assertTrue(agreement.isVacuous());

        emit(agreement, A, new Property.Decided("1", "x"));
        emit(agreement, B, new Property.Decided("2", "y"));
        emit(agreement, A, TraceEvent.Kind.CRASH);
        emit(agreement, A, new Property.Decided("1", "z", "chose z"));

        assertEquals(
                "a decided x for 1 at 1.000 s, but a decided z for 1 at 4.000 s ('chose z')", agreement.explanation());
    }

    @Test
    void aCrashReleasesALockButAPauseDoesNot() {
        for (TraceEvent.Kind fault : List.of(TraceEvent.Kind.CRASH, TraceEvent.Kind.PAUSE)) {
            Condition exclusion = Property.mutualExclusion();

            emit(exclusion, A, new Property.Acquired("printer"));
            emit(exclusion, B, new Property.Released("printer"));
            emit(exclusion, A, fault);
            emit(exclusion, B, new Property.Acquired("printer"));

            assertEquals(fault == TraceEvent.Kind.CRASH, exclusion.holds());
        }
    }

    @Test
    void exactlyOnceJudgesOnlyNodesThatStayedUp() {
        Condition once = Property.exactlyOnce(List.of(A, B));
        emit(once, A, TraceEvent.Kind.START);
        emit(once, B, TraceEvent.Kind.START);

        emit(once, A, new Property.Delivered("m"));
        assertEquals("a delivered m at 3.000 s, but b did not", once.explanation());
        emit(once, B, TraceEvent.Kind.CRASH);
        emit(once, B, TraceEvent.Kind.START);
        assertTrue(once.holds());
        emit(once, A, new Property.Delivered("m"));
        assertFalse(once.holds());
    }

    /// The oracle compares the common messages of each pair of nodes.
    @Test
    void sameOrderAgreesWithItsDefinition() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            Condition order = Property.sameOrder();
            List<Set<Integer>> logs = List.of(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
            for (int step = 0; step < 10; step++) {
                int node = random.nextInt(3);
                int message = random.nextInt(5);
                logs.get(node).add(message);
                emit(order, Address.of("n" + node, 1), new Property.Delivered("m" + message));
            }

            boolean isSame = logs.stream()
                    .allMatch(one -> logs.stream()
                            .allMatch(other -> one.stream()
                                    .filter(other::contains)
                                    .toList()
                                    .equals(other.stream().filter(one::contains).toList())));
            assertEquals(isSame, order.holds(), "seed " + seed);
        }
    }
}
