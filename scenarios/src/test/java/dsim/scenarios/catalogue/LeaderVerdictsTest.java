package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.report.RunTimeline;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The verdicts about leaders agree with who has really led.
class LeaderVerdictsTest {

    private static final double HANDOVER_SECONDS = 4;

    @TempDir
    private Path directory;

    /// Both faults drop the same messages. Only behind a partition, a short overlap is no handover.
    @Test
    @Tag("proof")
    void agreeWithTheTimelineOfTheSameReport() {
        Set<Boolean> seen = new TreeSet<>();
        int shortSplits = 0;
        for (int seed = 1; seed <= 40; seed++) {
            RunTimeline timeline = new RunTimeline();
            RunResult run = ScenarioRun.of(withFault(seed, "cut: {between: [p3, [p1, p2, p4, p5, p6, p7]]}"), timeline);
            JsonNode spans = JsonMapper.shared()
                    .valueToTree(JsonPrinter.object(new RunReport(
                                    run,
                                    Circumstances.simulated().charts(timeline).build())
                            .document()))
                    .requiredAt("/roles/spans");

            boolean isAllowed = longestOverlap(spans) <= HANDOVER_SECONDS;

            assertEquals(isAllowed, run.verdicts().getFirst().holds(), "seed " + seed);
            if (isAllowed && longestOverlap(spans) > 1) {
                RunResult split = ScenarioRun.of(withFault(seed, "partition: {blocks: [[p3], all]}"));
                assertFalse(split.verdicts().getFirst().holds(), "partition, seed " + seed);
                shortSplits++;
            }
            seen.add(isAllowed);
        }
        assertEquals(Set.of(true, false), seen);
        assertTrue(shortSplits > 0);
    }

    private static Scenario withFault(int seed, String isolation) {
        return ChangedScenario.of(
                "bully-leader-crash; seed=%d; faults=[{at: 5s, for: 20s, crash: leader}, {at: 30s, for: %ds, %s}]"
                        .formatted(seed, 6 + seed % 7, isolation));
    }

    private static double longestOverlap(JsonNode spans) {
        List<JsonNode> leading = spans.valueStream()
                .filter(span -> span.get("kind").asString().equals("leader"))
                .toList();
        double longest = 0;
        for (JsonNode a : leading) {
            for (JsonNode b : leading) {
                if (!a.get("lane").equals(b.get("lane"))) {
                    longest = Math.max(
                            longest,
                            Math.min(a.get("to").asDouble(), b.get("to").asDouble())
                                    - Math.max(
                                            a.get("from").asDouble(),
                                            b.get("from").asDouble()));
                }
            }
        }
        return longest;
    }

    /// Both programs lead from the start, and 4 s are allowed.
    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nap(3); print("none"); print("self"); nap(3); print("none")         | []                    | FAIL
            nap(3); print("none"); nap(1); print("self"); nap(3); print("none") | []                    | PASS
            pass                                                                | []                    | FAIL
            pass                                                                | [{at: 5s, crash: p2}] | FAIL
            pass                                                                | [{at: 4s, crash: p2}] | PASS
            """)
    void countTheWholeOverlapOfPrograms(String program, String faults, Status expected) throws IOException {
        ScriptedNodes.assumePython();

        RunResult run = new ScriptedNodes(directory)
                .run(
                        "print('self'); " + program,
                        "count: 2, handover: 4s, watch: [{line: self, leader: self}, {line: none, leader: none}]",
                        "faults: " + faults + ", expect: [{always: at-most-one-leader}]");

        ScriptedNodes.assertOutcome(expected, run);
    }

    @ParameterizedTest
    @CsvSource({
        "ring-leader-crash, 14s",
        "bully-partition-heals, 30s",
        "bully-storm-then-calm, 80s",
        "gcd-connections-fail, 50s"
    })
    @Tag("proof")
    void failIfTwoNodesLeadForGood(String scenario, String at) {
        PrintedRun run = PrintedRun.of(directory, 1, "run " + scenario + " --partition p2@" + at);

        assertTrue(run.rows("/checks", "name", "holds").stream()
                .anyMatch(row -> row.matches("finally leader-agreed .* false")));
    }
}
