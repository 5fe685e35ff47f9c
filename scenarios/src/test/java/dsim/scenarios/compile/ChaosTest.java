package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.document.Status;
import dsim.fault.FaultSchedule;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChaosTest {

    private static final ScenarioReader READER = new ScenarioReader(AlgorithmRegistry.ofClassPath());

    private static ParseResult read(String chaos) {
        return READER.read(
                "test",
                "stop: {at: 60s}\nnodes: {p: {run: bully, count: 4}}\nexpect: [{eventually: leader-agreed, within: 9s}]\n"
                        + "chaos: " + chaos);
    }

    private static FaultSchedule draw(Scenario scenario, long seed) {
        return scenario.withSeed(Seed.of(seed)).withDrawnFaults().faults();
    }

    @Tag("proof")
    @Test
    void drawsFaultsThatAScenarioCanList() {
        ParseResult read = read("{to: 20s}");
        ScenarioDraft draft = read.draft().orElseThrow().with("chaos", "");
        for (long seed = 1; seed <= 500; seed++) {
            FaultSchedule drawn = draw(read.orThrow(), seed);

            ImmutableList<Tree> entries = drawn.entries().stream()
                    .map(fault -> ScenarioDraft.entry(fault, true))
                    .collect(ImmutableList.toImmutableList());

            String text = draft.withList("faults", entries).text();
            assertEquals(drawn, READER.read("test", text).orThrow().faults(), "seed " + seed + "\n" + text);
        }
    }

    @Test
    void isVacuousIfNoFaultHasAnEffect() {
        Scenario scenario =
                read("{kinds: [cut], faults: 1, for: 1ms, from: 30s, to: 40s}").orThrow();

        RunResult result = ScenarioRun.of(scenario.withSeed(Seed.of(1)));

        assertEquals(0, result.ledger().lines().get(0).affected());
        assertEquals(Status.VACUOUS, result.outcome());
    }

    @Test
    void endsWithItsWindowAndUsesEachKindInHalfOfTheSeeds() {
        Scenario scenario =
                read("{from: 2s, to: 20s, faults: 50, for: 1s..30s}").orThrow();
        Map<String, Integer> seeds = new HashMap<>();
        for (long seed = 1; seed <= 400; seed++) {
            FaultSchedule drawn = draw(scenario, seed);
            assertEquals(50, drawn.entries().size());
            assertTrue(drawn.end().compareTo(Duration.ofSeconds(20)) <= 0, () -> "calm at " + drawn.end());
            assertTrue(drawn.entries().get(0).at().compareTo(Duration.ofSeconds(2)) >= 0);
            ImmutableSet<String> kinds = drawn.entries().stream()
                    .map(fault -> fault.text().replaceFirst(" .*", ""))
                    .collect(ImmutableSet.toImmutableSet());
            kinds.forEach(kind -> seeds.merge(kind, 1, Integer::sum));
        }

        assertEquals(8, seeds.size(), seeds.toString());
        assertTrue(Iterables.all(seeds.values(), count -> count > 160 && count < 240), seeds.toString());
    }
}
