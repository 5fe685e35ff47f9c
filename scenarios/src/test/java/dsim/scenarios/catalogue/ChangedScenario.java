package dsim.scenarios.catalogue;

import com.google.common.base.Splitter;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.List;

/// Compiles shipped scenarios with changes, for tests that need no report.
final class ChangedScenario {

    static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    private ChangedScenario() {}

    /// Reads a name and the values for `--set`, all separated by semicolons.
    static Scenario of(String description) {
        List<String> parts = Splitter.on(';').trimResults().splitToList(description);
        Overrides overrides = Overrides.none();
        for (String setting : parts.subList(1, parts.size())) {
            overrides = overrides.withSet(setting);
        }
        return new ScenarioReader(REGISTRY)
                .read(parts.getFirst() + ".yaml", REGISTRY.scenarios(), overrides)
                .orThrow();
    }
}
