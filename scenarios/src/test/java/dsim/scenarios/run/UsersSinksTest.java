package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Aggregate;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.GroupContext;
import dsim.algorithm.MetricDefinition;
import dsim.check.Condition;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.check.ReportObserver;
import dsim.check.RoleTracker;
import dsim.document.Section;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A user's check, metric, role or report that declares no kinds receives all that a listener of the run receives.
class UsersSinksTest {

    private static final String PARTS = "parts of a fault";

    private record Config() {}

    private record Note() {}

    private enum Never {}

    private record Sender(GroupContext<Config> group, Context<Note, Never> context) implements Actor<Note, Never> {

        @Override
        public void onStart() {
            group.allNodes().forEach(node -> context.send(node, new Note()));
        }

        @Override
        public void onMessage(Address from, Note note) {}
    }

    private static class Log implements TraceSink {
        final List<String> received = new ArrayList<>();

        @Override
        public void on(TraceEvent event) {
            received.add(event.kind() + " " + event.node() + " " + event.bytes());
        }

        @Override
        public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
            received.add(PARTS);
        }
    }

    private static final class Ended extends Log {
        private boolean isOver;

        @Override
        public void onEndOfRun(long endNanos) {
            isOver = true;
        }
    }

    /// Serves in every place. Its role belongs to the node that has received the last message.
    private static final class Probe extends Log implements Condition, Metric, RoleTracker, ReportObserver {
        private ImmutableList<Address> holders = ImmutableList.of();

        @Override
        public void on(TraceEvent event) {
            super.on(event);
            holders = event.kind() == TraceEvent.Kind.DELIVER ? ImmutableList.of(event.node()) : holders;
        }

        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public String explanation() {
            return "all is well";
        }

        @Override
        public Measurement measurement() {
            return Measurement.of(1, 1.0);
        }

        @Override
        public ImmutableList<Address> holders() {
            return holders;
        }

        @Override
        public ImmutableList<Section> sections() {
            return ImmutableList.of();
        }
    }

    private final Probe probe = new Probe();
    private final Log listener = new Log();

    private RunResult run(UnaryOperator<AlgorithmDefinition.Builder<Config, Note, Never>> addition, String more) {
        AlgorithmDefinition<Config, Note, Never> algorithm = addition.apply(
                        AlgorithmDefinition.named("sender", Config.class, Note.class, Sender::new)
                                .summary("sends a note to all nodes"))
                .build();
        return ScenarioRun.of(
                new ScenarioReader(AlgorithmRegistry.of(ImmutableList.of(algorithm)))
                        .read("test.yaml", """
                                stop: {at: 5s}
                                network: {latency: 10ms}
                                nodes: {n: {run: sender, count: 3}}
                                faults: [{at: 1s, for: 1s, partition: {blocks: [n1, all]}}]
                                """ + more)
                        .orThrow(),
                listener);
    }

    private void assertReceivedAll() {
        assertTrue(listener.received.contains(PARTS), listener.received::toString);
        assertEquals(listener.received, probe.received);
    }

    @ParameterizedTest
    @ValueSource(strings = {"always: rule", "finally: rule", "finally: rule, within: 1s", "eventually: rule"})
    void aCondition(String claim) {
        run(builder -> builder.check("rule", "a rule", _ -> probe), "expect: [{" + claim + "}]");

        assertReceivedAll();
    }

    /// The run ends at 5 s, and its last event is at 2 s.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        finally: rule                | true
        eventually: rule             | true
        eventually: rule, within: 6s | true
        eventually: rule, within: 4s | false
        """)
    void aConditionThatDecidesAtTheEnd(String claim, boolean holds) {
        Ended ended = new Ended();

        RunResult result = run(
                builder -> builder.check(
                        "rule", "a rule", _ -> Condition.of(ended, state -> state.isOver, _ -> "a state")),
                "expect: [{" + claim + "}]");

        assertEquals(holds, result.verdicts().getFirst().holds());
    }

    @Test
    void aDecoratedConditionOnAState() {
        run(
                builder -> builder.check(
                        "rule",
                        "a rule",
                        _ -> Condition.of(probe, _ -> true, _ -> "all is well")
                                .judging("note", () -> 1)
                                .advising("Send a note")
                                .covering(List.of(), _ -> true)),
                "expect: [{always: rule}]");

        assertReceivedAll();
    }

    @Test
    void anAggregate() {
        Aggregate<Probe> aggregate = new Aggregate<>(() -> probe);

        run(
                builder -> builder.check(
                        "rule",
                        "a rule",
                        (_, shared) -> Condition.reading(
                                shared.of(aggregate), _ -> true, _ -> "all is well", _ -> Optional.empty())),
                "expect: [{always: rule}]");

        assertReceivedAll();
    }

    @Test
    void aSearchForAViolation() {
        run(
                builder -> builder.check(
                        "rule",
                        "a rule",
                        _ -> Condition.until(
                                event -> {
                                    probe.on(event);
                                    return Optional.empty();
                                },
                                () -> "all is well")),
                "expect: [{always: rule}]");

        listener.received.removeIf(PARTS::equals);
        assertEquals(listener.received, probe.received);
    }

    @Test
    void aMetric() {
        run(builder -> builder.metric("notes", MetricDefinition.Unit.COUNT, "a number", () -> probe), "");

        assertReceivedAll();
    }

    @Test
    void aReport() {
        run(builder -> builder.report("notes", _ -> probe), "");

        assertReceivedAll();
    }

    @Test
    void aRoleMayChangeWithAMessage() {
        RunResult result = run(builder -> builder.role("receiver", "has the last note", () -> probe), "");

        assertReceivedAll();
        RoleChange last = result.roles().getLast();
        assertEquals(probe.holders(), last.holders());
        assertTrue(last.atNanos() <= 10_000_000, last::toString);
    }
}
