package dsim.scenarios.compile;

import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Tree;

/// The name of a scenario, its question and the expected result, for lists of scenarios.
public record ScenarioHeading(String name, String question, String expected) {

    /// Reads the heading of a valid scenario file. This is much quicker than compiling the scenario.
    public static ScenarioHeading of(String file, ResourceLoader files) {
        Tree.Mapping tree = ScenarioReader.merged(file, files, Overrides.none()).orElseThrow();
        return new ScenarioHeading(
                tree.text("scenario").orElse(ScenarioReader.nameOf(file)),
                tree.text("question").orElse("").strip(),
                tree.text("expected").orElse("").strip());
    }
}
