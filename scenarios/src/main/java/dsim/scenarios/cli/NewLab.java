package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes an example with programs that have a defect, and says how to find it. */
record NewLab(Console console, Path name) {

    private static final ImmutableList<String> SCENARIOS = ImmutableList.of("lab.yaml", "chaos.yaml");

    /** Copies the programs and the scenarios from a folder of resources, and returns the exit code. */
    int create(String example, List<String> programs) {
        new NewDirectory(console, name).create(lab -> {
            for (String file : Iterables.concat(programs, SCENARIOS)) {
                Files.write(
                        lab.resolve(file),
                        Resources.toByteArray(Resources.getResource(NewLab.class, example + "/" + file)));
            }
        });
        console.out().println(name + ": created. Run it, then look for its defect:");
        console.out()
                .println("  "
                        + console.call().with("run", name.resolve("lab.yaml").toString(), "--narrate"));
        console.out()
                .println("  "
                        + console.call().with("hunt", name.resolve("chaos.yaml").toString()));
        return ExitCode.OK;
    }
}
