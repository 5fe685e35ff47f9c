package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The nodes that faults and checks report as values, for shrinking and for the table of events.
class InvolvedNodesTest {

    private static RunResult run(String fault) {
        String text = """
                format: 1
                seed: 1
                stop: {at: 20s}
                nodes: {p: {run: bully, count: 14}}
                faults: [{at: 5s, %s}]
                expect: [{always: at-most-one-leader}]
                """.formatted(fault);
        return ScenarioRun.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("test.yaml", text)
                .orThrow());
    }

    @Test
    void areAllCrashedNodesEvenIfTheTextNamesOnlySome() {
        FaultReport.Line crash =
                run("crash: [p1, p2, p3, p4, p5, leader]").ledger().lines().getFirst();

        assertEquals(List.of("p1", "p2", "p3", "p4", "p5", "p14"), Lists.transform(crash.nodes(), Address::host));
    }

    @Test
    void areTheHighestNodesOfBothPartsOfAPartition() {
        RunResult result = run("partition: {of: p, into: 2}");

        List<String> highest = Lists.transform(
                result.ledger().lines().getFirst().parts(),
                part -> part.getLast().host());
        String trail = result.story().orElseThrow().table().toString();
        assertEquals(2, highest.size());
        assertEquals(
                highest.stream().sorted().toList(),
                result.verdicts().getFirst().involved().stream()
                        .map(Address::host)
                        .sorted()
                        .toList());
        assertTrue(highest.stream().allMatch(node -> trail.contains(node + " is the")), trail);
    }
}
