package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.judge.Claim;
import dsim.scenarios.testkit.SmallerInputs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// If the condition of a final check is false at the end, and became false within the check's window after a fault, the
/// check does not pass. A plain `finally` of the same condition tells when it is false.
class FinalWindowLawTest {

    private static final String SPLIT =
            "gcd-birthday-election; faults=[{at: 5s, partition: {blocks: [student5, all]}}]";
    private static final int NODES_MAX = 21;

    @ParameterizedTest
    @CsvSource({"14, VACUOUS", "16, VACUOUS", "25, FAIL"})
    void twoLeadersNeverPassBecauseTheyAgreedBeforeThePartition(int end, Status expected) {
        Scenario scenario = ChangedScenario.of(SPLIT).until(Duration.ofSeconds(end));

        assertEquals(expected, ScenarioRun.judge(scenario).outcome());
    }

    @Test
    void theAdvisedEndDecides() {
        Scenario scenario = ChangedScenario.of(SPLIT);
        String advice = ScenarioRun.judge(scenario.until(Duration.ofSeconds(14))).verdicts().stream()
                .filter(Verdict::isVacuous)
                .findFirst()
                .orElseThrow()
                .advice();
        long millis = Math.round(1000 * Double.parseDouble(advice.replaceAll("[^0-9.]", "")));

        assertEquals(
                List.of(Status.VACUOUS, Status.FAIL),
                List.of(
                        ScenarioRun.judge(scenario.until(Duration.ofMillis(millis - 2)))
                                .outcome(),
                        ScenarioRun.judge(scenario.until(Duration.ofMillis(millis)))
                                .outcome()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gcd-birthday-election", "ring-leader-crash", "berkeley-three-clocks"})
    void holdsInALab(String name) {
        assertTrue(falseEnds(name) > 0);
    }

    @Test
    @Tag("proof")
    void holdsInEveryScenario() {
        int ends =
                EndingLawsTest.shipped().mapToInt(FinalWindowLawTest::falseEnds).sum();

        assertTrue(ends >= 100, ends + " runs ended with a false condition");
    }

    /// Checks the law for a crash and a cut of the first and the last node, and counts the runs that it applied to.
    private static int falseEnds(String name) {
        List<String> settings = new ArrayList<>(List.of(name));
        settings.addAll(SmallerInputs.fewerNodes(ChangedScenario.of(name), NODES_MAX));
        Scenario plain = ChangedScenario.of(String.join("; ", settings));
        List<Address> nodes = plain.groups().stream()
                .flatMap(group -> group.addresses().stream())
                .toList();
        Duration faultAt = plain.stop().at().orElse(Duration.ofMinutes(1)).dividedBy(2);
        int ends = 0;
        for (ExpectationSpec claim : plain.claims()) {
            if (claim.finalWindow().isEmpty()) {
                continue;
            }
            for (Address node : List.of(nodes.getFirst(), nodes.getLast())) {
                for (String fault : List.of("crash: %s", "partition: {blocks: [%s, all]}")) {
                    String changes =
                            "; faults=[{at: %dms, %s}]; expect=[{finally: %3$s, within: %4$dms}, {finally: %3$s}]"
                                    .formatted(
                                            faultAt.toMillis(),
                                            fault.formatted(node.host()),
                                            claim.judgedCheck().orElseThrow().name(),
                                            claim.finalWindow().orElseThrow().toMillis());
                    ends += falseEnds(
                            String.join("; ", settings) + changes,
                            faultAt,
                            claim.finalWindow().orElseThrow());
                }
            }
        }
        return ends;
    }

    /// An end beyond the window counts if the condition was false at all ends since one within the window.
    private static int falseEnds(String description, Duration faultAt, Duration window) {
        Scenario scenario = ChangedScenario.of(description);
        int ends = 0;
        boolean isLostByFault = false;
        for (int thirds : ImmutableList.of(1, 2, 3, 4)) {
            RunResult run = ScenarioRun.judge(
                    scenario.until(faultAt.plus(window.multipliedBy(thirds).dividedBy(3))));
            isLostByFault = !run.verdicts().get(1).holds() && (thirds <= 3 || isLostByFault);
            if (isLostByFault) {
                ends++;
                assertNotEquals(
                        Status.PASS,
                        Claim.outcome(run.verdicts().subList(0, 1), false),
                        description + ", after " + thirds + " thirds of the window");
            }
        }
        return ends;
    }
}
