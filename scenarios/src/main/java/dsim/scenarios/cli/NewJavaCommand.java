package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.cli.console.Console;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code new java}: creates a small lab in Java with its scenarios. */
@Command(
        name = "java",
        description = "Creates a small lab in Java, with sockets and threads, and its scenarios.",
        mixinStandardHelpOptions = true)
final class NewJavaCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "NAME", description = "Name of the new directory, such as my-lab.")
    private Path name = Path.of("");

    NewJavaCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        NewLab lab = new NewLab(console, name);
        lab.write(
                Iterables.concat(ImmutableList.of("Bully.java", "Message.java"), NewLab.SCENARIOS),
                file -> "java/bully/" + file);
        return lab.invite();
    }
}
