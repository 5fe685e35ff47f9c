package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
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
        return new NewLab(console, name).create("java/bully", ImmutableList.of("Bully.java", "Message.java"));
    }
}
