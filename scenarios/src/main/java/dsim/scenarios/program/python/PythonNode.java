package dsim.scenarios.program.python;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.node.Behaviour;
import dsim.scenarios.program.PythonCommand;
import dsim.scenarios.program.process.ProgramNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Where Python finds the program of a node.
record PythonNode(ProgramNode node) {

    private static final String PYTHONPATH = "PYTHONPATH";

    /// The command line before the run, when no port is known.
    PythonCommand command() {
        return PythonCommand.parse(node.commandLine());
    }

    /// The source file. Empty for a module that is installed, or that Python will not find.
    Optional<Path> script() throws IOException {
        PythonCommand command = command();
        if (command.module().isEmpty()) {
            return Optional.of(
                    Path.of(node.config().folder()).resolve(command.file()).toRealPath());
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

    /// The directories in which `-m` looks before the library.
    private List<Path> modulePath() throws IOException {
        Path cwd = cwd();
        List<Path> directories = new ArrayList<>();
        if (node.config().edition().has(Behaviour.HASHED_PACKAGES)) {
            directories.add(cwd);
        }
        Splitter entries = Splitter.on(File.pathSeparator).omitEmptyStrings();
        entries.split(command().environment().getOrDefault(PYTHONPATH, ""))
                .forEach(entry -> directories.add(cwd.resolve(entry)));
        entries.split(Interpreter.inherited(PYTHONPATH)).forEach(entry -> directories.add(Path.of(entry)));
        return directories;
    }

    Path cwd() throws IOException {
        return node.givenCwd().isEmpty() && command().module().isEmpty()
                ? Objects.requireNonNull(script().orElseThrow().getParent())
                : Path.of(node.config().folder())
                        .resolve(node.givenCwd().orElse(""))
                        .toRealPath();
    }
}
