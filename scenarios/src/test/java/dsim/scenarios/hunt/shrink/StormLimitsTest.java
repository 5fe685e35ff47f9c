package dsim.scenarios.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.document.Status;
import dsim.fault.FaultSchedule;
import dsim.random.Seed;
import dsim.scenarios.hunt.Failure;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// When the faults of a storm begin, and how they keep to the assumptions of the algorithms.
class StormLimitsTest {

    private static final String CHORD =
            "{stop: {at: 90s}, nodes: {n: {run: chord, count: 6, params: {begin: complete, bits: 16, successors: 2}}}, expect: [{finally: successors-right}], ";

    private static List<FaultSchedule.Entry> faults(Scenario scenario, int seed) {
        return scenario.withSeed(Seed.of(seed)).withDrawnFaults().faults().entries();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        always: at-most-one-leader | {storm: true}                     | false
        finally: leader-agreed     | {storm: true}                     | true
        always: at-most-one-leader | {storm: true, kinds: []}          | true
        always: at-most-one-leader | {storm: true, kinds: [partition]} | true
        always: at-most-one-leader | {storm: true, edition: 1}         | true
        """)
    void drawsOnlyToleratedKindsUnlessTheUserNamesKinds(String check, String chaos, boolean splits) {
        Scenario scenario = Scenario.parse("{stop: {at: 20s}, nodes: {p: {run: bully, count: 4}}, expect: [{" + check
                + "}], chaos: " + chaos + "}");

        assertEquals(splits, scenario.chaos().orElseThrow().kinds().contains(Chaos.Kind.PARTITION));
    }

    @Tag("proof")
    @Test
    void takesDownFewerNodesOfChordThanItHasSuccessors() {
        Scenario scenario = Scenario.parse(CHORD + "chaos: {storm: true}}");
        IntSummaryStatistics downAtOnce = new IntSummaryStatistics();

        for (int seed = 1; seed <= 20; seed++) {
            Set<Address> down = new HashSet<>();
            RunResult result = ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed)), event -> {
                if (event.kind() == TraceEvent.Kind.CRASH) {
                    down.add(event.node());
                    downAtOnce.accept(down.size());
                } else if (event.kind() == TraceEvent.Kind.START) {
                    down.remove(event.node());
                }
            });
            assertEquals(Optional.empty(), Failure.of(result), "seed " + seed);
        }

        assertEquals(1, downAtOnce.getMax());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {at: 5s, for: 9s, crash: n1}                                | 0
        {at: 5s, for: 9s, crash: n1}, {at: 30s, for: 9s, crash: n2} | 0
        {at: 5s, for: 9s, crash: n1}, {at: 6s, for: 9s, crash: n2}  | 1
        {at: 5s, for: 2ms, crash: n1}                               | 1
        {at: 5s, for: 9s, partition: {of: n, into: 2}}              | 1
        {at: 60s, for: 9s, partition: {of: n, into: 2}}             | 0
        """)
    void countsTheAssumptionsThatWereBrokenBeforeAFailure(String faults, int broken) {
        RunResult result = ScenarioRun.evaluate(Scenario.parse(CHORD + "faults: [" + faults + "]}"));

        assertEquals(
                broken,
                BrokenAssumptions.of(
                                result, new Failure(0, "", ImmutableList.of(), "", "", 50_000_000_000L, ""), Set.of())
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"0s, 6001", "9s, 9001", "30s, 6001"})
    void beginsAfterTheNodesHaveStartedExceptForLatecomers(String startOfOther, long fromMillis) {
        Scenario scenario = Scenario.parse(
                "{stop: {at: 40s}, chaos: {storm: true}, nodes: {p: {run: bully, count: 4, start: {every: 2s}}, q: {run: bully, start: {at: "
                        + startOfOther + "}}}}");

        assertEquals(
                fromMillis,
                IntStream.rangeClosed(1, 30)
                        .mapToLong(
                                seed -> faults(scenario, seed).getFirst().at().toMillis())
                        .min()
                        .orElseThrow());
    }

    /// The node sends its first message at 3 s, when a client asks it for an election.
    @ParameterizedTest
    @CsvSource({"5s, 3000, 1", "500ms, 1500, 0"})
    void beginsAFaultJustAfterASendOrWhenItsWaitIsOver(String wait, long crashMillis, long requests) {
        List<TraceEvent.Kind> sends = new ArrayList<>();

        RunResult result = ScenarioRun.evaluate(
                Scenario.parse(
                        "{stop: {at: 9s}, nodes: {p: {run: bully, count: 2, params: {probe-every: never, elect-on-start: false}}},"
                                + " workload: [{at: 3s, do: elect, node: p1}], faults: [{at: 1s, wait-for-send: " + wait
                                + ", crash: p1}]}"),
                event -> {
                    if (event.kind() == TraceEvent.Kind.SEND
                            && event.node().host().equals("p1")) {
                        sends.add(event.kind());
                    }
                });

        assertEquals(
                OptionalLong.of(crashMillis * 1_000_000),
                result.ledger().lines().getFirst().armedAtNanos());
        assertEquals(requests, sends.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5ms", "2s", "100s", "3h"})
    void endsAllFaultsWithinTheWindow(String stop) {
        Scenario scenario =
                Scenario.parse("{stop: {at: " + stop + "}, nodes: {n: {run: raft, count: 3}}, chaos: {storm: true}}");

        for (int seed = 1; seed <= 50; seed++) {
            Duration end =
                    scenario.withSeed(Seed.of(seed)).withDrawnFaults().faults().end();
            assertTrue(end.compareTo(scenario.chaos().orElseThrow().to()) <= 0, "seed " + seed);
        }
    }

    @Test
    void doesNotPassIfTheAssumptionsLeaveNoFault() {
        Scenario scenario = Scenario.parse(
                "{stop: {at: 5s}, nodes: {p: {run: ring, count: 1, params: {elect-on-start: false}}}, chaos: {storm: true}}");

        assertEquals(Status.VACUOUS, ScenarioRun.evaluate(scenario).outcome());
    }
}
