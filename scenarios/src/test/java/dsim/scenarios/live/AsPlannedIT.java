package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.live.LiveSummary;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.UnsupportedFaults;
import dsim.scenarios.live.recording.ObserverClock;
import dsim.scenarios.live.recording.Recorder;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.storage.Build;
import dsim.scenarios.workspace.BuildVersion;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The simulator is the oracle for live runs that follow the plan of their scenario.
class AsPlannedIT {

    @TempDir
    private Path directory;

    /// Runs a scenario, and asserts that its recording replays with the same result.
    private RunResult live(String yaml, TraceSink listener) throws Exception {
        Path file = directory.resolve("run.rec");
        LiveResult result;
        try (Recorder recorder = Recorder.in(file, 1 << 24, "test");
                LiveRun run = LiveRun.open(
                        LivePlan.of(LiveRuns.read(yaml)).asPlanned(),
                        LiveRuns.REGISTRY,
                        Optional.of(recorder),
                        BuildVersion.number())) {
            result = run.listener(listener).carryOut(LiveRuns.PATIENCE);
        }
        assertEquals(LiveSummary.Reason.STOPPED, result.end().reason());
        try (Reader text = Files.newBufferedReader(file)) {
            ReplayedRecording replay = ReplayedRecording.of(
                    text,
                    LiveRuns.REGISTRY,
                    new Build(BuildVersion.number(), "test"),
                    new ObserverClock(() -> 0),
                    () -> false);
            assertTrue(replay.isIdentical());
            assertEquals(result.run().ledger(), replay.result().run().ledger());
            assertEquals(result.run().outcome(), replay.result().run().outcome());
        }
        return result.run();
    }

    private static List<String> leaders(RunResult result) {
        return Lists.transform(result.roles().getLast().holders(), Address::host);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully         | probe-every: never, initial-leader: none, answer-within: 3s, coordinator-within: 10min
        ring          | initial-leader: none, answer-within: 5min, coordinator-within: 10min
        ring          | initial-leader: none, answer-within: 5min, coordinator-within: 10min, transport: stream
        chang-roberts | transport: datagram
        """)
    void electsTheSameLeaderAsTheSimulator(String algorithm, String params) throws Exception {
        String yaml = """
            stop: {when: quiescent}
            nodes: {p: {run: %s, count: 6, identity: %s, params: {elect-on-start: false, %s}}}
            workload: [{at: 10ms, do: elect, node: p4}]
            expect: [{finally: leader-agreed}]
            """.formatted(
                        algorithm,
                        Lists.transform(List.of(4, 1, 9, 2, 7, 5), days -> "{days: " + days + ", su-id: 1234567}"),
                        params);
        RunResult simulated = ScenarioRun.of(Scenario.parse(yaml));

        RunResult live = live(yaml, _ -> {});

        assertEquals(Status.PASS, live.outcome());
        assertEquals(List.of("p3"), leaders(live));
        assertEquals(leaders(simulated), leaders(live));
        if (!algorithm.equals("bully")) { // its cost depends on the order in which messages arrive
            assertEquals(
                    simulated.metrics().get("election.messages"), live.metrics().get("election.messages"));
        }
    }

    @Test
    void electsAgainAfterTheLeaderHasCrashed() throws Exception {
        RunResult live = live("""
            stop: {when: quiescent}
            nodes: {p: {run: ring, count: 4, params: {answer-within: 3s, coordinator-within: 10min}}}
            faults: [{at: 10ms, crash: leader}]
            workload: [{at: 20ms, do: elect, node: p1}]
            expect: [{eventually: leader-agreed, after: crash}]
            """, _ -> {});

        assertEquals(Status.PASS, live.outcome());
        assertEquals(List.of("p3"), leaders(live));
    }

    @ParameterizedTest
    @ValueSource(strings = {"datagram", "stream"})
    void hitsTheSameNodesInTheSameOrder(String transport) throws Exception {
        String yaml = """
            stop: {when: quiescent}
            nodes: {p: {run: chang-roberts, count: 5, params: {elect-on-start: false, transport: %s}}}
            faults:
              - {at: 10ms, crash: {pick: 2, of: p}}
              - {at: 10ms, restart: last-crashed}
              - {at: 20ms, crash: p1, for: 20ms}
              - {at: 50ms, pause: p2, for: 100ms}
              - {at: 60ms, pause: p2, for: 200ms}
              - {at: 70ms, restart: p3}
            workload: [{at: 30ms, do: elect, node: p1}, {at: 80ms, do: elect, node: p1}, {at: 90ms, do: elect, node: p2}]
            expect: [{finally: leader-agreed}]
            """.formatted(transport);
        List<String> expected = new ArrayList<>();
        List<String> actual = new ArrayList<>();
        RunResult simulated = ScenarioRun.of(Scenario.parse(yaml), plannedEvents(expected));

        RunResult live = live(yaml, plannedEvents(actual));

        assertEquals(expected, actual);
        assertEquals(
                Lists.transform(simulated.ledger().lines(), FaultReport.Line::nodes),
                Lists.transform(live.ledger().lines(), FaultReport.Line::nodes));
        assertEquals(List.of("p5"), leaders(live), "the election has passed all restarted and paused nodes");
        assertEquals(Status.VACUOUS, live.outcome(), "the last restart had no effect");
    }

    /// Collects the events of the plan, and asserts that a paused node receives nothing.
    private static TraceSink plannedEvents(List<String> events) {
        Set<Address> paused = new HashSet<>();
        return event -> {
            switch (event.kind()) {
                case PAUSE -> paused.add(event.node());
                case RESUME -> paused.remove(event.node());
                default -> assertFalse(paused.contains(event.node()));
            }
            boolean isPlanned = switch (event.kind()) {
                case FAULT, FAULT_END, CRASH, PAUSE, RESUME, ACTION -> true;
                case START -> !event.subject().equals(1);
                default -> false;
            };
            if (isPlanned) {
                events.add(event.kind() + " " + event.node() + " " + event.subject());
            } else if (event.isRefusedAction()) {
                events.add("refused by " + event.peer());
            }
        };
    }

    @Test
    void refusesConnectionsToACrashedNode() throws Exception {
        List<Object> ends = new ArrayList<>();

        RunResult live = live("""
            stop: {when: quiescent}
            nodes:
              server: {run: uppercase-server, params: {transport: tcp}}
              client: {run: uppercase-client, start: {at: 20ms}, params: {transport: tcp}}
            faults: [{at: 10ms, crash: server}]
            expect: [{finally: answered}]
            """, event -> {
            if (event.kind() == TraceEvent.Kind.DISCONNECT) {
                ends.add(event.subject());
            }
        });

        assertEquals(List.of(DisconnectReason.REFUSED), ends);
        assertEquals(Status.FAIL, live.outcome());
    }

    /// A slave sets its offset only if it finds no persisted state.
    @ParameterizedTest
    @CsvSource({"kept, 1", "lost, 2"})
    void restoresThePersistedState(String state, int offsets) throws Exception {
        List<TraceEvent.Kind> kinds = new ArrayList<>();

        live("""
            stop: {when: quiescent}
            nodes: {master: {run: berkeley-master, params: {every: 1h}}, slave: {run: berkeley-slave, params: {offset: +2min}}}
            faults: [{at: 10ms, crash: all}, {at: 20ms, restart: slave, state: %s}, {at: 30ms, crash: slave}]
            """.formatted(state), event -> kinds.add(event.kind()));

        assertEquals(offsets, Collections.frequency(kinds, TraceEvent.Kind.CLOCK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{faults: 2}", "{storm: true, kinds: [power-loss]}"})
    void namesTheLinesOfOtherFaults(String chaos) {
        ParseResult reading = LiveRuns.read("""
            stop: {at: 60s}
            nodes: {p: {run: bully, count: 3}}
            faults:
              - {at: 1s, crash: p1}
              - {at: 2s, power-loss: p2}
              - {when: has-leader, crash: leader}
            chaos: %s
            """.formatted(chaos));

        assertEquals(
                List.of(5, 6, 7),
                Lists.transform(
                        UnsupportedFaults.in(reading),
                        problem -> problem.place().line()));
    }

    @Test
    void namesTheFaultThatARunWasTooShortFor() throws Exception {
        LivePlan plan = LivePlan.of(LiveRuns.read("""
            stop: {at: 999s}
            nodes: {p: {run: bully, count: 2}}
            faults: [{at: 900s, crash: p2}]
            expect: [{eventually: leader-agreed, within: 9s, after: crash}]
            """));
        try (LiveRun run = LiveRun.open(plan.asPlanned(), LiveRuns.REGISTRY, Optional.empty(), "")) {
            RunResult result = run.carryOut(Optional.of(Duration.ofMillis(100))).run();

            assertEquals(Status.VACUOUS, result.outcome());
            assertTrue(result.verdicts().getFirst().advice().contains("900"), result.verdicts()::toString);
        }
    }
}
