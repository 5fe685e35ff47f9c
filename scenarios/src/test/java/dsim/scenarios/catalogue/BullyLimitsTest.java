package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The known limits of Bully are as its page states them.
class BullyLimitsTest {
    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private static Scenario read(String name, Overrides overrides) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), overrides)
                .orThrow();
    }

    @ParameterizedTest
    @ValueSource(ints = {10152, 10587, 11948, 22790})
    void twoLeadWhenAnAnnouncementAndAProbeAreLost(int seed) {
        List<String> lost = new ArrayList<>();

        RunResult run = ScenarioRun.evaluate(
                read("bully-leader-crash", Overrides.none()).withSeed(Seed.of(seed)), event -> {
                    if (event.reason().equals("loss") && event.timeNanos() >= 25e9 && event.timeNanos() < 29e9) {
                        lost.add(event.node().host() + ">" + event.peer().host() + " "
                                + MessageTypes.nameOf(event.subject()));
                    }
                });

        assertFalse(run.verdicts().getFirst().holds());
        assertTrue(lost.containsAll(List.of("p7>p6 Coordinator", "p6>p7 Probe")), lost.toString());
    }

    @ParameterizedTest
    @CsvSource({"never, FAIL", "1s, PASS"})
    void onlyProbesRepairCrossedAnnouncements(String probes, Status outcome) {
        Overrides overrides = Overrides.none()
                .withSet("expect=[{finally: leader-agreed}]")
                .withSet("nodes.p.params.probe-every=" + probes);

        assertEquals(
                outcome,
                ScenarioRun.evaluate(read("bully-announcements-cross", overrides))
                        .outcome());
    }
}
