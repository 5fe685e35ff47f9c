package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.show.diagram.SpaceTimeRecorder;
import dsim.testkit.SampleOf;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sent and duplicated messages equal those delivered, dropped and in flight. The oracle follows each message by its
/// id.
class MessageBalanceTest {
    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private static final class Ledger implements TraceSink {
        private final Multiset<Long> underWay = HashMultiset.create();

        /// A message that only the end of its stream completes arrives with the id of that end.
        private int underOtherIds;

        @Override
        public void on(TraceEvent event) {
            switch (event.kind()) {
                case SEND, DUPLICATE -> underWay.add(event.message());
                case DELIVER, DROP ->
                    underOtherIds += underWay.remove(event.message()) || event.isRefusedAction() ? 0 : 1;
                default -> {}
            }
        }

        @Override
        public void onLostWithConnection(TraceEvent drop) {
            assertTrue(underWay.remove(drop.message()), "lost twice");
        }
    }

    static ImmutableList<String> scenarios() {
        return ImmutableList.copyOf(REGISTRY.scenarios().names());
    }

    private static double count(RunResult run, String name) {
        return Objects.requireNonNull(run.metrics().get("messages." + name))
                .value()
                .orElseThrow();
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("scenarios"))
    void holdsInShippedScenarios(String name) {
        Ledger ledger = new Ledger();

        RunResult run = ScenarioRun.evaluate(
                new ScenarioReader(REGISTRY)
                        .read(name + ".yaml", REGISTRY.scenarios(), Overrides.none())
                        .orThrow(),
                ledger);

        assertEquals(
                count(run, "sent") + count(run, "duplicated"),
                count(run, "delivered") + count(run, "dropped") + count(run, "in-flight"),
                name);
        assertEquals(ledger.underWay.size() - ledger.underOtherIds, count(run, "in-flight"), name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream", "datagram"})
    @Tag("proof")
    void leavesNothingInFlightWhenNoEventIsLeft(String transport) {
        Scenario scenario = Scenario.parse("""
                stop: {when: quiescent}
                network: {latency: 5ms..300ms, loss: 10%}
                nodes: {p: {run: bully, count: 4, params: {probe-every: never, transport: TRANSPORT}}}
                chaos: {faults: 3..12, for: 10ms..20s, to: 22s}
                workload: [{at: 2s, do: elect, node: p}, {at: 9s, do: elect, node: p}]
                """.replace("TRANSPORT", transport));

        for (int seed = 1; seed <= 500; seed++) {
            RunResult run = ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed)), new Ledger());

            assertEquals(0, count(run, "in-flight") + count(run, "surplus"), "seed " + seed);
        }
    }

    @Test
    void drawsARefusedMessageAsLost() {
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated();

        RunResult run = ScenarioRun.of(Scenario.parse("""
                stop: {at: 5s}
                nodes:
                  server: {run: uppercase-server, start: {at: 4s}, params: {transport: tcp}}
                  c: {run: uppercase-client, params: {transport: tcp}}
                """), recorder);

        assertEquals(1, count(run, "dropped"));
        assertTrue(recorder.diagram(run).names().contains("refused"));
    }
}
