package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.ring.RingMessage;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares each row of the sketches of elections with the events of the run. The id of each node is the number in its
/// name.
class ElectionSketchesTest {

    private final List<TraceEvent> events = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();

    private final class Log implements TraceSink {
        @Override
        public void on(TraceEvent event) {
            events.add(event.copy());
        }

        @Override
        public void onLostWithConnection(TraceEvent drop) {
            on(drop);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully     | largest  | bug: none                     | its OK was lost
            bully     | smallest | bug: no-repeat                | its OK was lost
            bully     | largest  | bug: old-leader               | the ELECTION was lost
            gcd-bully | largest  | dialect: f24                  | no OK so far
            gcd-bully | smallest | dialect: f25                  | no OK so far
            ring      | largest  | probe-every: 1s               | no
            ring      | smallest | probe-every: 1s, bug: no-skip | no
            """)
    @Tag("proof")
    void everyRowAgreesWithTheRun(String algorithm, String order, String params, String expectedEvidence) {
        String gcd = algorithm.equals("gcd-bully") ? "gcd: {run: gcd, params: {" + params + "}}," : "";
        ScenarioReader reader = new ScenarioReader(AlgorithmRegistry.ofClassPath());
        for (int seed = 1; seed <= 8; seed++) {
            String yaml = """
                    seed: %d
                    stop: {at: 25s}
                    network: {latency: 5ms..40ms, loss: 15%%}
                    nodes: {%s p: {run: %s, count: 5, params: {order: %s, %s}}}
                    faults:
                      - {at: 4s, for: 6s, crash: p5}
                      - {at: 4s, for: 6s, crash: p1}
                      - {at: 12s, for: 7s, partition: [[p1, p2], [p3, p4, p5]]}
                    """.formatted(seed, gcd, algorithm, order, params);
            Scenario scenario = reader.read("faults.yaml", yaml).orThrow();
            SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
            events.clear();
            ScenarioRun.of(scenario, recorder, new Log());
            for (List<Object> step : recorder.appearances.steps.json()) {
                if (step.getLast() instanceof Map<?, ?> sketch) {
                    check((Long) step.get(0), (String) step.get(2), sketch, order.equals("largest") ? 1 : -1);
                }
            }
        }
        assertTrue(seen.containsAll(List.of("wins", "gives way", "down", expectedEvidence)), seen.toString());
    }

    private void check(long nanos, String caption, Map<?, ?> sketch, int direction) {
        String node = caption.substring(0, 2);
        List<TraceEvent> past =
                events.stream().filter(event -> event.timeNanos() <= nanos).toList();
        List<?> rows = (List<?>) ((Map<?, ?>) sketch.get("table")).get("rows");
        String marked = cell(rows.get((Integer) ((List<?>) sketch.get("marked")).getFirst()), 0);
        boolean wins = caption.contains(" wins");
        seen.add(wins ? "wins" : "gives way");
        assertEquals(wins ? 0 : direction, Integer.signum(marked.compareTo(node)), caption);
        assertEquals(
                wins,
                past.stream()
                        .anyMatch(event -> event.timeNanos() == nanos
                                && isAt(event, node)
                                && event.subject() instanceof BecameLeader),
                caption);
        assertFalse(caption.contains(direction > 0 ? "small" : "large"), caption);
        for (Object row : rows) {
            String where = nanos + " " + caption + " " + row;
            boolean isCrashed = Set.of("p1", "p5").contains(cell(row, 0)) && nanos >= 4e9 && nanos < 10e9;
            if (past.stream().noneMatch(event -> isAt(event, cell(row, 0)) && event.subject() instanceof Joined)) {
                assertEquals("unknown", cell(row, 2), where);
            } else if (nanos != 10_000_000_000L) { // the nodes restart one after the other
                assertEquals(isCrashed ? "down" : "running", cell(row, 2), where);
            }
            assertTrue(isTrue(cell(row, 3), node, cell(row, 0), past), where);
            seen.addAll(List.of(cell(row, 2), cell(row, 3)));
        }
    }

    private static boolean isTrue(String evidence, String node, String other, List<TraceEvent> past) {
        List<TraceEvent> attempt = new ArrayList<>();
        List<?> lap = List.of();
        for (TraceEvent event : past) {
            boolean isArrival = isAt(event, node) && event.kind() == Kind.DELIVER;
            if (isAt(event, node)
                    && (event.subject() instanceof ElectionStarted || event.subject() instanceof ElectionRestarted)) {
                attempt.clear();
            } else if (isArrival && event.subject() instanceof RingMessage.Election election) {
                lap = election.up();
            } else if (isArrival && event.subject() instanceof RingMessage.Coordinator coordinator) {
                lap = coordinator.up();
            }
            attempt.add(event);
        }
        boolean isListed = lap.stream().anyMatch(id -> other.equals("p" + id));
        boolean isAsked = has(attempt, Kind.SEND, "Election", node, other);
        boolean hasOk = has(attempt, Kind.DELIVER, "Ok", node, other);
        return switch (evidence) {
            case "yes" -> isListed;
            case "no" -> !isListed;
            case "OK" -> hasOk;
            case "not asked" -> !isAsked;
            case "no OK so far" -> isAsked && !hasOk;
            case "its OK was lost" -> !hasOk && has(attempt, Kind.DROP, "Ok", other, node);
            case "the ELECTION was lost" -> !hasOk && has(attempt, Kind.DROP, "Election", node, other);
            case "coordinator" ->
                has(attempt, Kind.DELIVER, "Coordinator", node, other)
                        || has(attempt, Kind.DELIVER, "ProbeAnswer", node, other);
            default -> evidence.isEmpty();
        };
    }

    private static boolean has(List<TraceEvent> events, Kind kind, String type, String node, String peer) {
        return events.stream()
                .filter(event -> event.kind() == kind
                        && isAt(event, node)
                        && event.peer().host().equals(peer))
                .anyMatch(event -> event.subject().getClass().getSimpleName().equals(type));
    }

    private static boolean isAt(TraceEvent event, String node) {
        return event.node().host().equals(node);
    }

    private static String cell(Object row, int column) {
        return (String) ((List<?>) row).get(column);
    }
}
