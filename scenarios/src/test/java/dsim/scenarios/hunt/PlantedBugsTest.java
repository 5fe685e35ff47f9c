package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.hunt.PlantedRaft.Bug;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.testkit.Sample;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Counts the bugs of [PlantedRaft] that random faults find. The manual quotes the printed figures.
@Tag("proof")
class PlantedBugsTest {

    private static final int TRIALS = 10;
    private static final int SEEDS = 30;

    @Test
    @Tag("release")
    void aStormFindsMostBugs() {
        Multiset<Bug> byStorm = found("{storm: true}");
        Multiset<Bug> without = found("{}");
        System.out.println("bugs found in " + TRIALS + " trials, by a storm: " + byStorm + ", without: " + without);

        assertTrue(byStorm.size() >= 7 * TRIALS, byStorm::toString);
        assertTrue(byStorm.elementSet().size() >= 8, byStorm::toString);
        assertTrue(byStorm.size() > 2 * without.size(), without::toString);
    }

    @Test
    void aStormNeverFailsTheCorrectRaft() {
        assertEquals(
                List.of(),
                failing(scenario(Bug.NONE, "{storm: true}"), 1, Sample.BEFORE_RELEASE.of(3000))
                        .boxed()
                        .toList());
    }

    /// Contains each bug once for each trial that finds it.
    private static Multiset<Bug> found(String chaos) {
        Multiset<Bug> found = EnumMultiset.create(Bug.class);
        for (Bug bug : EnumSet.complementOf(EnumSet.of(Bug.NONE))) {
            Scenario scenario = scenario(bug, chaos);
            for (int trial = 0; trial < TRIALS; trial++) {
                failing(scenario, 1 + trial * SEEDS, SEEDS).findFirst().ifPresent(_ -> found.add(bug));
            }
        }
        return found;
    }

    private static IntStream failing(Scenario scenario, int firstSeed, int seeds) {
        return IntStream.range(firstSeed, firstSeed + seeds)
                .filter(seed ->
                        ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed))).outcome() == Status.FAIL);
    }

    private static Scenario scenario(Bug bug, String chaos) {
        return new ScenarioReader(AlgorithmRegistry.of(ImmutableList.of(PlantedRaft.ALGORITHM)))
                .read(
                        "planted.yaml",
                        "{stop: {at: 20s}, nodes: {n: {run: planted, count: 3, params: {bug: " + ValueTypes.word(bug)
                                + "}}}, chaos: " + chaos
                                + ", expect: [{linearizable: map}, {always: agreement}, {always: one-leader-per-term}]}")
                .orThrow();
    }
}
