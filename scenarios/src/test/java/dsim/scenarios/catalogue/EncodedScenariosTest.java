package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A shipped scenario has the same verdict if all its messages pass their codecs, as they do live. */
@Tag("proof")
class EncodedScenariosTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final int NODES_MAX = 20;

    static Stream<String> smallScenarios() {
        return REGISTRY.scenarios().names().stream()
                .filter(name -> read(name, Overrides.none()).groups().stream()
                                .mapToInt(Group::size)
                                .sum()
                        <= NODES_MAX);
    }

    @ParameterizedTest
    @MethodSource("smallScenarios")
    void keepTheirVerdicts(String name) {
        RunResult plain = ScenarioRun.evaluate(read(name, Overrides.none()));
        RunResult encoded = ScenarioRun.evaluate(read(name, Overrides.none().withSet("network.codec=always")));

        assertEquals(plain.outcome(), encoded.outcome(), encoded.verdicts().toString());
    }

    private static Scenario read(String name, Overrides overrides) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), overrides)
                .orThrow();
    }
}
