package dsim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A check passes only with evidence. The condition is that all running nodes have the same vote.
class JudgedTest {

    private static final long SECOND = 1_000_000_000;
    private static final ImmutableList<Address> NODES =
            ImmutableList.of(Address.of("a", 1), Address.of("b", 1), Address.of("c", 1));

    private final Map<Address, Object> votes = new HashMap<>();

    private Condition uncounted() {
        return Condition.of(
                event -> {
                    if (event.kind() == Kind.OBSERVATION) {
                        votes.put(event.node(), event.subject());
                    } else if (event.kind() == Kind.CRASH) {
                        votes.remove(event.node());
                    }
                },
                _ -> Set.copyOf(votes.values()).size() < 2,
                _ -> votes.size() + " votes");
    }

    private Condition unanimous() {
        return uncounted().covering(NODES, _ -> true).judging("node", () -> votes.size() < 2 ? 0 : votes.size());
    }

    /// Each step takes a second: `a+` starts a node, `a-` crashes it, and `ax` is its vote.
    private static Verdict play(Expectation check, String steps) {
        long nanos = 0;
        for (String step : Splitter.on(' ').split(steps)) {
            nanos += SECOND;
            String what = step.substring(1);
            Kind kind = what.equals("+") ? Kind.START : what.equals("-") ? Kind.CRASH : Kind.OBSERVATION;
            check.on(new TraceEvent().set(kind, nanos, NODES.get(step.charAt(0) - 'a'), kind == Kind.START ? 1 : what));
        }
        return check.verdict(100 * SECOND);
    }

    private Expectation check(String kind) {
        return switch (kind) {
            case "always" -> new Invariant(kind, unanimous());
            case "sometimes" -> Invariant.sometimes(kind, unanimous());
            case "finally" -> new Finally(kind, unanimous());
            default ->
                new Eventually(
                        kind, unanimous(), Optional.of(Duration.ofSeconds(10)), new Trigger(kind), Duration.ZERO);
        };
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        always,    a+ b+,                   vacuous
        always,    a+ b+ ax bx,             pass
        always,    a+ b+ c+ ax bx,          vacuous
        always,    a+ b+ c+ ax bx c-,       pass
        always,    a+ b+ c+ ax by,          fail
        finally,   a+ ax,                   vacuous
        finally,   a+ b+ ax bx b- b+,       vacuous
        sometimes, a+ ax,                   vacuous
        sometimes, a+ b+ ax bx by,          pass
        sometimes, a+ b+ ax by,             fail
        start,     a+ ax,                   vacuous
        start,     a+ ax b+ by,             fail
        start,     a+ b+ c+ ax bx,          vacuous
        start,     a+ b+ c+ ax bx cy,       fail
        start,     a+ b+ c+ ax bx cx,       pass
        crash,     a+ b+ ax bx,             vacuous
        crash,     a+ b+ ax bx b-,          vacuous
        crash,     a+ b+ ax bx b- b+ by,    vacuous
        crash,     a+ b+ c+ ax bx cx c- b-, pass
        """)
    void decidesByTheEvidence(String kind, String steps, String expected) {
        Verdict verdict = play(check(kind), steps);

        assertEquals(expected, verdict.isVacuous() ? "vacuous" : verdict.holds() ? "pass" : "fail");
    }

    @Test
    void reportsTheCasesAndTheNodesThatWereLeftOut() {
        Verdict verdict = play(check("finally"), "a+ b+ c+ ax bx");

        assertEquals(Optional.of(new Judged(2, "node", ImmutableList.of(NODES.get(2)))), verdict.judged());
    }

    @Test
    void measuresTheTimeUntilTheLastNodeAgrees() {
        Verdict verdict = play(check("start"), "a+ ax b+ c+ bx cx");

        assertEquals(Optional.of(Duration.ofSeconds(6)), verdict.worstCase());
    }

    @Test
    void takesAConditionWithoutACountAsHavingJudged() {
        Verdict verdict = play(new Finally("finally", uncounted()), "a+");

        assertTrue(verdict.holds());
        assertFalse(verdict.isVacuous());
    }

    @Test
    void leavesABoundOpenIfItsMetricLacksSamplesOrNodes() {
        Measurement two = Measurement.of(2, 7);

        List<Boolean> vacuous = List.of(Measurement.NONE, Measurement.of(0, 7), two.without(NODES), two).stream()
                .map(state -> new Bound(
                        "max", Metric.of(() -> state), OptionalDouble.empty(), OptionalDouble.of(9), Double::toString))
                .map(bound -> bound.verdict(0).isVacuous())
                .toList();

        assertEquals(List.of(true, true, true, false), vacuous);
    }

    @Test
    void countsOnlyCoveredNodesThatItHasSeen() {
        assertTrue(play(new Finally("finally", uncounted().covering(NODES, _ -> true)), "a+ b+ a- b-")
                .isVacuous());
    }

    @Test
    void explainsAnUndecidedDeadlineByTheStateThatLeftItUndecided() {
        assertEquals("1 votes", play(check("crash"), "a+ b+ ax bx b- b+ by").explanation());
    }

    @Test
    void doesNotHoldIfAFalseConditionCallsItselfVacuous() {
        Condition unanswered =
                new ForwardingCondition(Condition.of(_ -> {}, _ -> false, _ -> "no answer"), same -> same) {
                    @Override
                    public boolean isVacuous() {
                        return true;
                    }
                };

        for (Expectation check : List.of(
                new Finally("finally", unanswered),
                new Invariant("always", unanswered),
                Invariant.sometimes("sometimes", unanswered),
                new Eventually("eventually", unanswered, Optional.empty(), Trigger.START_OF_RUN, Duration.ZERO))) {
            assertFalse(play(check, "a+").holds());
        }
    }
}
