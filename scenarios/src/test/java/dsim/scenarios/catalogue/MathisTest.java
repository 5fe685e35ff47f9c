package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// What `file-transfer-loss` expects. The formula is 11,584 bits / 40 ms · √(1.5 / loss).
class MathisTest {

    private static final double[] MEGABITS = {11.22, 6.48, 3.55, 2.05, 1.12};

    @Tag("proof")
    @SeededTest(seeds = 10)
    void holdsUntilTimeoutsPrevail(Seed seed) {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        Scenario scenario = new ScenarioReader(registry)
                .read("file-transfer-loss.yaml", registry.scenarios(), Overrides.none())
                .orThrow();

        Table table = (Table) ScenarioRun.of(scenario.withSeed(seed)).sections().stream()
                .filter(section -> section.key().equals("throughput"))
                .findFirst()
                .orElseThrow();

        for (int i = 0; i < MEGABITS.length; i++) {
            List<Value> row = table.rows().get(i);
            double ratio = number(row.get(3)) / MEGABITS[i];
            assertEquals(MEGABITS[i], number(row.get(4)), 0.005);
            assertTrue(i < 4 ? ratio > 0.8 && ratio < 1.6 : ratio < 0.85, row::toString);
        }
    }

    private static double number(Value value) {
        return ((Value.Quantity) value).value();
    }
}
