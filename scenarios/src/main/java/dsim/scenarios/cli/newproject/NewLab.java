package dsim.scenarios.cli.newproject;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/// Writes an example with programs and scenarios, and says what to do with it.
record NewLab(Console console, Path name) {

    static final ImmutableList<String> SCENARIOS = ImmutableList.of("lab.yaml", "chaos.yaml");

    /// Creates the directory with these files, each from the resource that the function names.
    void write(Iterable<String> files, UnaryOperator<String> resource) {
        new NewDirectory(console, name).create(lab -> {
            for (String file : files) {
                Files.createDirectories(lab.resolve(file).resolveSibling(""));
                Files.write(
                        lab.resolve(file),
                        Resources.toByteArray(Resources.getResource(NewLab.class, resource.apply(file))));
            }
        });
    }

    /// Prints the next commands, and returns the exit code.
    int invite() {
        console.out().println(name + ": created. Run it, then look for its defect:");
        console.out()
                .println("  "
                        + console.call().with("run", name.resolve("lab.yaml").toString(), "--narrate"));
        console.out()
                .println("  "
                        + console.call().with("hunt", name.resolve("chaos.yaml").toString()));
        return ExitCode.OK;
    }

    /// Prints the commands that measure an overlay, and returns the exit code.
    int inviteToMeasure() {
        String lab = name.resolve("lab.yaml").toString();
        console.out().println(name + ": created. Draw its overlay, then measure it with five seeds:");
        console.out().println("  " + console.call().with("run", lab, "--html", "overlay.html"));
        console.out()
                .println("  "
                        + console.call()
                                .with(
                                        "measure",
                                        "alpha",
                                        lab,
                                        "--sizes",
                                        "100",
                                        "--seeds",
                                        "1..5",
                                        "--set",
                                        "stop.at=22s"));
        return ExitCode.OK;
    }
}
