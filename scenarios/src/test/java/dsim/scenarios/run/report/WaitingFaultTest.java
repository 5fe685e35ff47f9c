package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.cli.console.Narration;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.text.FaultText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Faults with `when`. The oracle is the same seed without the fault.
class WaitingFaultTest {

    private static final String RAFT = "stop: {at: 8s}\nnodes: {n: {run: raft, count: 3}}\n";

    private static RunResult run(String rest, TraceSink... listeners) {
        return ScenarioRun.of(Scenario.parse(RAFT + rest), listeners);
    }

    private static FaultReport.Line fault(RunResult result) {
        return result.ledger().lines().getFirst();
    }

    @Test
    void hitsTheNodeOfTheStepBeforeAnyOtherStepOfThatInstant() {
        for (int seed = 1; seed <= 10; seed++) {
            String setting =
                    "seed: " + seed + "\nnetwork: {latency: 1ms}\nties: " + (seed % 2 == 0 ? "keyed\n" : "canonical\n");
            RoleChange elected = run(setting).roles().getFirst();
            List<TraceEvent.Kind> kinds = new ArrayList<>();

            FaultReport.Line crash = fault(run(setting + "faults: [{when: has-leader, crash: trigger}]", event -> {
                if (event.timeNanos() == elected.atNanos()) {
                    kinds.add(event.kind());
                }
            }));

            assertEquals(OptionalLong.of(elected.atNanos()), crash.armedAtNanos());
            assertEquals(elected.holders(), crash.nodes());
            assertEquals(1, Collections.frequency(kinds, TraceEvent.Kind.DELIVER), "the second vote is too late");
        }
    }

    @Test
    void bothTimelinesListTheElectionBeforeTheCrashThatWaitedForIt() {
        RoleChange elected = run("").roles().getFirst();
        List<String> expected =
                List.of(elected.holders().getFirst().host() + " leads", "n1, n2 and n3 crash", "no node leads");

        RunResult result = run("faults: [{when: has-leader, crash: all}]\nexpect: [{finally: has-leader}]");

        assertEquals(elected, result.roles().getFirst());
        assertEquals(String.join("; ", expected), new RunStory(result).moments().get(elected.atNanos()));
        String trail = result.story().orElseThrow().table().toString();
        assertTrue(trail.matches(".*" + expected.getFirst() + ".* crash.*"), trail);
    }

    @Test
    void beginsAtItsEarliestTimeIfTheStateHoldsAlready() {
        FaultReport.Line pause = fault(run("faults: [{at: 2s, when: has-leader, pause: trigger}]"));

        assertEquals(OptionalLong.of(2_000_000_000L), pause.armedAtNanos());
        assertEquals(run("").roles().getFirst().holders(), pause.nodes());
    }

    @Test
    void hasNoEffectIfItsConditionNeverHolds() {
        RunResult result = run("faults: [{when: has-leader, pause: n3}, {at: 1ms, crash: [n1, n2]}]");

        assertEquals(OptionalLong.empty(), fault(result).armedAtNanos());
        assertEquals(Status.VACUOUS, result.outcome());
    }

    @Test
    void postponesTheCalmUntilItIsOver() {
        String scenario =
                "faults: [{when: logs-agree, for: 2s, crash: all}]\nworkload: [{at: 4s, do: append, node: n, command: x}]\n"
                        + "expect: [{eventually: has-leader, after: calm, within: LIMIT}]";

        assertEquals(Status.PASS, run(scenario.replace("LIMIT", "1s")).outcome());
        RunResult late = run(scenario.replace("LIMIT", "1ms"));
        assertEquals(Status.FAIL, late.outcome());
        assertEquals(
                fault(late).armedAtNanos().orElseThrow() + 2_001_000_000L,
                late.verdicts().getFirst().atNanos());
    }

    @Test
    void aGroupNamedTriggerKeepsItsName() {
        Scenario scenario =
                Scenario.parse(RAFT.replace("{n:", "{trigger:") + "faults: [{when: has-leader, crash: trigger}]");

        assertEquals(3, fault(ScenarioRun.of(scenario)).affected());
    }

    @Test
    void theNarrationNamesTheNodesThatAPartitionHasHit() {
        Scenario scenario =
                Scenario.parse(RAFT + "faults: [{when: has-leader, for: 2s, partition: {blocks: [leader, all]}}]");
        String leader = run("").roles().getFirst().holders().getFirst().host();
        List<String> others = new ArrayList<>(List.of("n1", "n2", "n3"));
        others.remove(leader);
        List<String> sentences = new ArrayList<>();

        ScenarioRun.of(scenario, new Narration(scenario, (_, sentence, _) -> sentences.add(sentence)));

        String blocks = leader + " | " + String.join(" and ", others);
        assertEquals(2, sentences.stream().filter(each -> each.endsWith(blocks)).count(), "its beginning and its end");
    }

    @Test
    void aNodeBelongsToTheFirstBlockThatNamesIt() {
        RunResult result = run("faults: [{when: has-leader, partition: {blocks: [leader, all]}}]");

        ImmutableList<Address> first = result.roles().getFirst().holders();
        assertEquals(first, fault(result).parts().get(0));
        assertEquals(2, fault(result).parts().get(1).size());
        assertNotEquals(first, result.roles().getLast().holders());
    }

    @Test
    void waitsForTheFirstLeaderOfAnElection() {
        for (String algorithm : List.of("bully", "ring")) {
            String scenario = RAFT.replace("raft", algorithm) + "expect: [{finally: has-leader}]\n";
            RunResult calm = ScenarioRun.of(Scenario.parse(scenario));
            RunResult hit = ScenarioRun.of(
                    Scenario.parse(scenario + "faults: [{when: has-leader, crash: leader}, {at: 7s, crash: all}]"));

            assertEquals(Status.PASS, calm.outcome());
            assertEquals(Status.FAIL, hit.outcome());
            assertEquals(
                    OptionalLong.of(calm.roles().getFirst().atNanos()),
                    fault(hit).armedAtNanos());
        }
    }

    @Test
    void hasLeaderMeansRaftBesideAnElection() {
        for (String election : List.of("bully", "ring", "chang-roberts", "gcd-bully")) {
            String server = election.equals("gcd-bully") ? "gcd: {run: gcd}, " : "";
            String both = RAFT.replace("{n:", "{" + server + "p: {run: " + election + ", count: 2}, n:");
            Scenario scenario = Scenario.parse(both + "faults: [{at: 1s, crash: p}]\nexpect: [{finally: has-leader}]");

            assertEquals(Status.PASS, ScenarioRun.of(scenario).outcome(), election);
        }
    }

    @Test
    void explainsAnEmptyBlock() {
        RunResult result = run("faults: [{when: has-leader, partition: {blocks: [all, leader]}}]");

        assertEquals(Status.VACUOUS, result.outcome());
        assertTrue(new FaultText(result.scenario()).of(fault(result)).contains("an earlier block"));
    }
}
