package dsim.scenarios.cli.record;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.registry.ShippedScenarios;
import dsim.scenarios.yaml.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Writes a shipped scenario as a file for editing. */
public final class ShippedExport {

    private ShippedExport() {}

    /** The text with its comments; empty if there is no such scenario, or if a saved run has the same name. */
    public static Optional<String> of(Console console, String name) throws IOException {
        ShippedScenarios shipped = console.algorithms().scenarios();
        if (!shipped.has(name) || Files.exists(RecordedRun.file(console, Path.of(name)))) {
            return Optional.empty();
        }
        String text = TextFile.decodeLenient(shipped.read(name + ".yaml"));
        if (text.lines().anyMatch(line -> line.startsWith("use:"))) { // the user does not have the included file
            text = new ScenarioSource(console)
                    .valid(name, Overrides.none())
                    .draft()
                    .orElseThrow()
                    .text();
        }
        return Optional.of(text.replaceFirst("(?m)^scenario:.*\\R", "")); // the new file gives the name
    }
}
