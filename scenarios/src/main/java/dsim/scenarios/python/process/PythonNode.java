package dsim.scenarios.python.process;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.python.PythonCommand;
import dsim.scenarios.python.PythonConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A node that runs a Python program.
 *
 * @param number the number in its name, or 1
 */
public record PythonNode(String group, String name, int number, PythonConfig config) {

    private static final String PYTHONPATH = "PYTHONPATH";

    /** The nodes of a scenario that run programs. */
    public static ImmutableList<PythonNode> all(Scenario scenario) {
        ImmutableList.Builder<PythonNode> nodes = ImmutableList.builder();
        for (Group group : scenario.groups()) {
            if (group.program().config() instanceof PythonConfig config) {
                group.numbers()
                        .forEach(
                                (node, number) -> nodes.add(new PythonNode(group.name(), node.host(), number, config)));
            }
        }
        return nodes.build();
    }

    /** The command line before the run, when no port is known. */
    PythonCommand command() {
        return PythonCommand.parse(config.command().expand(name, number, node -> 0));
    }

    /** The source file. Empty for a module that is installed, or that Python will not find. */
    Optional<Path> script() throws IOException {
        PythonCommand command = command();
        if (command.module().isEmpty()) {
            return Optional.of(Path.of(config.folder()).resolve(command.file()).toRealPath());
        }
        for (Path directory : modulePath()) {
            for (String file : ImmutableList.of(command.file(), command.module().replace('.', '/') + "/__main__.py")) {
                if (Files.isRegularFile(directory.resolve(file))) {
                    return Optional.of(directory.resolve(file).toRealPath());
                }
            }
        }
        return Optional.empty();
    }

    /** The directories in which {@code -m} looks before the library. */
    private List<Path> modulePath() throws IOException {
        Path cwd = cwd();
        List<Path> directories = Lists.newArrayList(cwd);
        Splitter entries = Splitter.on(File.pathSeparator).omitEmptyStrings();
        entries.split(command().environment().getOrDefault(PYTHONPATH, ""))
                .forEach(entry -> directories.add(cwd.resolve(entry)));
        entries.split(Interpreter.inherited(PYTHONPATH)).forEach(entry -> directories.add(Path.of(entry)));
        return directories;
    }

    Path cwd() throws IOException {
        String given =
                config.cwd().map(cwd -> cwd.expand(name, number, node -> 0)).orElse("");
        return config.cwd().isEmpty() && command().module().isEmpty()
                ? Objects.requireNonNull(script().orElseThrow().getParent())
                : Path.of(config.folder()).resolve(given).toRealPath();
    }
}
