package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Aggregate;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.GroupContext;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.document.Status;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An aggregate that only a check and a role use receives every event once. */
class SharedAggregatesTest {

    private record Config() {}

    private record Silence() {}

    private enum Never {}

    private static final class Idler implements Actor<Silence, Never> {

        Idler(GroupContext<Config> group, Context<Silence, Never> context) {}

        @Override
        public void onMessage(Address from, Silence message) {}
    }

    private static final class Starts implements RoleTracker {

        private final List<Address> started = new ArrayList<>();

        @Override
        public void on(TraceEvent event) {
            started.add(event.node());
        }

        @Override
        public ImmutableSet<TraceEvent.Kind> kinds() {
            return ImmutableSet.of(TraceEvent.Kind.START);
        }

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.copyOf(started);
        }
    }

    private static final Aggregate<Starts> STARTS = new Aggregate<>(Starts::new);

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.of(ImmutableList.of(AlgorithmDefinition.named(
                    "idle", Config.class, Silence.class, Idler::new)
            .summary("does nothing")
            .role("started", "a node that has started", STARTS)
            .check("three-starts", "nodes start three times in all", (run, shared) -> threeStarts(shared.of(STARTS)))
            .build()));

    private static Condition threeStarts(Starts starts) {
        return Condition.reading(
                starts, all -> all.started.size() == 3, all -> all.started.size() + " starts", all -> Optional.empty());
    }

    @Test
    void receiveEachEventOnce() {
        RunResult result = ScenarioRun.of(
                new ScenarioReader(REGISTRY).read("test.yaml", """
                        stop: {at: 5s}
                        nodes: {n: {run: idle, count: 2}}
                        faults: [{at: 1s, crash: started}, {at: 2s, restart: n2}]
                        expect: [{finally: three-starts}]
                        """).orThrow());

        assertEquals("3 starts", result.verdicts().get(0).explanation());
        assertEquals(Status.PASS, result.outcome());
    }
}
