package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bully.BullyTheory;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.ring.RingTheory;
import dsim.document.Status;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.setup.NodeTable;
import dsim.scenarios.yaml.Diagnostic;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All nodes that run an election elect together, however they are divided into groups. */
class ElectionsAcrossGroupsTest {

    private static ParseResult read(String yaml) {
        return new ScenarioReader(AlgorithmRegistry.ofClassPath()).read("test.yaml", yaml);
    }

    private static RunResult run(String yaml) {
        return ScenarioRun.of(read(yaml).orThrow());
    }

    private static long electionMessages(RunResult result) {
        return Math.round(Objects.requireNonNull(result.metrics().get("election.messages"))
                .value()
                .orElseThrow());
    }

    /** Nothing but one election that starts at one node, the highest being dead. */
    private static String quiet(String nodes, String starter) {
        return """
                stop: {when: quiescent}
                network: {latency: 1ms}
                nodes: {%s}
                faults: [{at: 1s, crash: leader}]
                workload: [{at: 2s, do: elect, node: %s}]
                expect: [{eventually: leader-agreed, after: crash}]
                """.formatted(nodes, starter);
    }

    @ParameterizedTest
    @CsvSource({"p1, 1", "p5, 5", "q1, 6"})
    void costTheSameAsInOneGroup(String starter, int place) {
        String bully = "run: bully, params: {probe-every: never, initial-leader: highest, elect-on-start: false}";

        RunResult result = run(quiet("p: {count: 5, %s}, q: {count: 2, %s}".formatted(bully, bully), starter));

        assertEquals(Status.PASS, result.outcome());
        assertEquals(Math.round(BullyTheory.coordinatorCrashed(7, place).total().all()), electionMessages(result));
    }

    @Test
    void useOneRing() {
        String ring = "run: ring, params: {elect-on-start: false}";

        RunResult result = run(quiet("a: {count: 3, %s}, b: {count: 4, %s}".formatted(ring, ring), "a2"));

        assertEquals(Status.PASS, result.outcome());
        assertEquals(Math.round(RingTheory.elections(1, 6, 1).total().all()), electionMessages(result));
    }

    @Test
    void haveOneExpectedCost() {
        RunResult result = run("stop: {at: 1s}\nnodes: {p: {run: bully, count: 5}, q: {run: bully, count: 2}}\n");

        assertEquals(1, result.theory().size());
        assertTrue(result.theory().get(0).contains("n = 7"), result.theory().get(0));
    }

    @Test
    void drawDistinctIdsInAllGroups() {
        NodeTable roster = NodeTable.of(read("stop: {at: 1s}\n"
                        + "nodes: {a: {run: bully, count: 3}, b: {run: bully, identity: [9]},"
                        + " c: {run: bully, count: 4, identity: 1..9}, d: {run: bully, identity: 1..9}}\n")
                .orThrow());

        assertEquals(
                LongStream.rangeClosed(4, 9).mapToObj(ProcessId::of).collect(Collectors.toSet()),
                Set.copyOf(roster.identities().values()));
        assertEquals(6, roster.identities().size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "p: {run: bully, count: 5}, q: {run: bully, identity: [3]}" + "| q would have the same identity as p3",
                "p: {run: bully, count: 2, identity: [5, {days: 5, su-id: 0}]}"
                        + "| node 1 of this list has the same identity",
                "p: {run: bully, count: 5}, q: {run: bully, count: 5, identity: 1..9}"
                        + "| only 9 identities are possible for 10 nodes of all groups that run bully",
                "p: {run: bully, count: 5}, q: {run: bully, params: {order: smallest}}"
                        + "| 'order' must be the same in all groups that run bully: group p has another value",
                "p: {run: ring, params: {transport: stream}}, q: {run: ring}"
                        + "| 'transport' must be the same in all groups that run ring: group p has another value",
                "p: {run: bully, count: 5}, q: {run: ring, count: 2}"
                        + "| bully and ring both have a check 'at-most-one-leader': run them in separate scenarios",
            })
    void requireCompatibleGroups(String nodes, String sentence) {
        ParseResult reading = read("stop: {at: 1s}\nnodes: {%s}\n".formatted(nodes));

        assertEquals(
                ImmutableList.of(sentence + "."),
                reading.problems().stream()
                        .map(Diagnostic::sentence)
                        .map(told -> told.endsWith(".") ? told : told + ".")
                        .collect(ImmutableList.toImmutableList()));
    }
}
