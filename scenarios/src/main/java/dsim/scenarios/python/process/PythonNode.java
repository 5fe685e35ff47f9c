package dsim.scenarios.python.process;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.python.PythonCommand;
import dsim.scenarios.python.PythonConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A node that runs a Python program.
 *
 * @param number the number in its name, or 1
 */
public record PythonNode(String group, String name, int number, PythonConfig config) {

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

    Path script() throws IOException {
        return Path.of(config.folder()).resolve(command().file()).toRealPath();
    }

    Path cwd() throws IOException {
        String given =
                config.cwd().map(cwd -> cwd.expand(name, number, node -> 0)).orElse("");
        return config.cwd().isEmpty() && command().module().isEmpty()
                ? Objects.requireNonNull(script().getParent())
                : Path.of(config.folder()).resolve(given).toRealPath();
    }
}
