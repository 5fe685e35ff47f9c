package dsim.scenarios.cli;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.yaml.Suggestions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code new python}: creates a small lab in Python with its scenarios. */
@Command(
        name = "python",
        description = "Creates a small lab in Python with its scenarios.",
        mixinStandardHelpOptions = true)
final class NewPythonCommand implements Callable<Integer> {

    /** The example for teachers. It has no defect, and lists its scenario itself. */
    private static final String ASSIGNMENT = "assignment";

    private static final ImmutableListMultimap<String, String> PROGRAMS =
            ImmutableListMultimap.<String, String>builder()
                    .putAll("bully", "gcd.py", "bully.py")
                    .putAll("berkeley", "master.py", "slave.py")
                    .put("subscriber", "subscriber.py")
                    .put("mutex", "mutex.py")
                    .putAll("store", "replica.py", "client.py")
                    .putAll(
                            ASSIGNMENT,
                            "README.md",
                            "students.md",
                            "lab.yaml",
                            "duties.py",
                            "class.csv",
                            "skeleton/lab2.py",
                            "reference/lab2.py")
                    .build();

    private final Console console;

    @Parameters(paramLabel = "NAME", description = "Name of the new directory, such as my-lab.")
    private Path name = Path.of("");

    @Option(
            names = "--example",
            paramLabel = "LAB",
            description = "bully, berkeley, subscriber, mutex, store, or for teachers assignment (default: bully).")
    private String example = "bully";

    NewPythonCommand(Console console) {
        this.console = console;
    }

    /** The type checker refuses two modules of one name, so {@code skeleton/lab2.py} is kept as {@code skeleton.py}. */
    private static String resource(String file) {
        return file.replace("/lab2.py", ".py");
    }

    @Override
    public Integer call() {
        if (!PROGRAMS.containsKey(example)) {
            throw new UsageException(
                    "unknown example '" + example + "'. " + Suggestions.hint(example, PROGRAMS.keySet()));
        }
        NewLab lab = new NewLab(console, name);
        lab.write(
                Iterables.concat(PROGRAMS.get(example), example.equals(ASSIGNMENT) ? List.of() : NewLab.SCENARIOS),
                file -> "python/" + example + "/" + resource(file));
        if (example.equals(ASSIGNMENT)) {
            console.out().println(name + ": created. README.md explains it. This marks the skeleton, which fails:");
            console.out()
                    .println("  "
                            + console.call()
                                    .with(
                                            "grade",
                                            name.resolve("lab.yaml").toString(),
                                            name.resolve("skeleton").toString(),
                                            "--reference",
                                            name.resolve("reference").toString()));
            return ExitCode.OK;
        }
        return lab.invite();
    }
}
