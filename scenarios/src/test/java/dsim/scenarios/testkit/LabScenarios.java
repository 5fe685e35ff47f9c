package dsim.scenarios.testkit;

import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import java.util.List;

/// The arguments for a test that runs in each lab.
public final class LabScenarios {

    private LabScenarios() {}

    public static List<String> all() {
        return Labs.ALL.stream().map(Lab::scenario).toList();
    }
}
