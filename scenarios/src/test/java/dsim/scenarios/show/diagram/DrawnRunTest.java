package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.document.Chart;
import dsim.document.Series;
import dsim.document.SpaceTime;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.trail.Trail;
import dsim.trace.Routine;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrawnRunTest {

    /// The leader is down from 2 s to 4 s and from 9 s on. Without probes, nobody takes over.
    @ParameterizedTest
    @ValueSource(strings = {"finally: leader-agreed", "eventually: leader-agreed, after: crash, within: 6s"})
    void opensWhereTheConditionLastBecameFalse(String check) {
        DrawnRun run = DrawnRun.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("late.yaml", """
            stop: {at: 30s}
            nodes: {p: {run: bully, count: 4, params: {probe-every: never}}}
            faults: [{at: 2s, crash: p4, for: 2s}, {at: 9s, crash: p4}, {at: 12s, crash: p1}]
            expect: [{%s}]
            """.formatted(check))
                .orThrow());

        assertEquals(Optional.of(9_000_000_000L), run.diagram().scene().get("onset"));
        assertEquals(run.diagram(), run.report().document().sections().getFirst());
    }

    private static DrawnRun drawn(String yaml) {
        return DrawnRun.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("drawn.yaml", yaml)
                .orThrow());
    }

    @Test
    void electionsAreNotRoutineHoweverOftenTheyHappen() {
        SpaceTime diagram = drawn("{stop: {at: 60s}, network: {loss: 30%}, nodes: {p: {run: bully, count: 7}}}")
                .diagram();

        assertEquals(
                List.of("Probe", "ProbeAnswer"),
                ((List<?>) diagram.scene().get("heartbeats"))
                        .stream()
                                .map(type -> diagram.names().get((Integer) type))
                                .sorted()
                                .toList());
    }

    @Test
    void aTypeInTheTrailIsNotRoutine() {
        record Beat() implements Routine {}
        DeclaredTypes types = new DeclaredTypes();
        types.add("Beat", new Beat());
        TraceEvent sent =
                new TraceEvent().set(Kind.SEND, 0, Address.of("a", 1), Address.of("b", 1), new Beat(), 1, 0, "");

        assertTrue(types.isRoutine("Beat", List.of()));
        assertFalse(types.isRoutine("Beat", List.of(new Trail.Row(0, "", List.of(sent)))));
    }

    /// Two copies of 16 MiB take 26.8 s at 10 Mbit/s.
    @Test
    void theRaceEndsWhenTheServerHasSentAllCopies() {
        DrawnRun run = drawn("""
            stop: {at: 60s}
            network: {latency: 1ms, tcp: simple}
            nodes:
              server: {run: file-transfer, up: {rate: 10Mbit/s, queue: 1h}}
              client: {run: file-transfer, count: 2}
            """);

        Series clients = Iterables.getOnlyElement(Iterables.filter(run.result().sections(), Chart.class))
                .series()
                .getFirst();

        assertEquals(100, clients.y().asList().getLast());
        assertEquals(26.8, clients.x().asList().getLast(), 0.2);
    }

    @Test
    void countsMessagesToNoNodeInsteadOfDrawingThem() {
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("two.yaml", "stop: {at: 1s}\nnodes: {p: {run: bully, count: 2}}")
                .orThrow();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().among(scenario);
        Address sender = Address.of("p1", 1);
        Address nobody = Address.of("127.0.0.1", 6003);
        for (int id = 1; id <= 7; id++) {
            recorder.on(new TraceEvent().set(Kind.SEND, 0, sender, nobody, "ping", id, 0, ""));
            recorder.on(new TraceEvent().set(Kind.DROP, 0, sender, nobody, "ping", id, 0, "no-such-node"));
        }

        SpaceTime diagram = recorder.diagram(new SimulatedRun(scenario, recorder).explain());

        assertEquals(List.of("p1", "p2"), diagram.nodes());
        assertTrue(diagram.caption().contains("7 messages"));
    }
}
