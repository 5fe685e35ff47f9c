package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.scenarios.cli.live.Attempt.Change;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AttemptTest {

    private record Wishes(Optional<String> retryWith, Optional<String> nextDialect) implements AdvisingObserver {
        @Override
        public void on(TraceEvent event) {}
    }

    private static final Wishes SETTING = new Wishes(Optional.of("greeting=a=b"), Optional.empty());
    private static final Wishes DIALECT = new Wishes(Optional.empty(), Optional.of("f24"));

    @Test
    void hasNoSuccessorUnlessTheObserverAsksForIt() {
        Attempt first = Attempt.first(true);

        assertTrue(first.isFirst());
        assertEquals(Optional.empty(), first.next(_ -> {}, Map.of()));
        assertEquals(Optional.empty(), first.next(new Wishes(Optional.empty(), Optional.empty()), Map.of()));
    }

    @Test
    void takesASettingOnlyOnce() {
        Attempt second = Attempt.first(false).next(SETTING, Map.of()).orElseThrow();

        assertFalse(second.isFirst());
        assertEquals(Optional.of(new Change("greeting", "a=b", false)), second.change());
        assertEquals(Optional.empty(), second.guessedDialect());
        assertEquals(Optional.empty(), second.next(SETTING, Map.of()));
    }

    @Test
    void triesFurtherDialectsAfterAnyAttempt() {
        Attempt second = Attempt.first(true).next(SETTING, Map.of()).orElseThrow();

        Attempt third = second.next(DIALECT, Map.of()).orElseThrow();

        assertEquals(Optional.of(new Change("dialect", "f24", true)), third.change());
        assertEquals(Optional.of("f24"), third.guessedDialect());
    }

    @Test
    void keepsTheDialectThatTheUserHasChosen() {
        assertEquals(Optional.empty(), Attempt.first(false).next(DIALECT, Map.of()));
    }

    @Test
    void keepsThePortsButNotTheHostsOfTheEarlierAttempt() {
        LivePlan plan = LivePlan.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .read("a.yaml", "{stop: {at: 1s}, nodes: {p: {run: bully, count: 2}}}"))
                .listening("p1", Address.of("0.0.0.0", 0));
        Attempt second = Attempt.first(true)
                .next(DIALECT, Map.of("p1", Address.of("127.0.0.1", 6001)))
                .orElseThrow();

        LivePlan again = second.atEarlierPorts(plan);

        assertEquals(Address.of("0.0.0.0", 6001), again.listen("p1"));
        assertEquals(plan.listen("p2"), again.listen("p2"));
    }
}
