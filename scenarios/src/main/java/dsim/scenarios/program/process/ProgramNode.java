package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.ProgramSettings;
import java.util.Optional;

/**
 * A node that runs a program.
 *
 * @param number the number in its name, or 1
 */
public record ProgramNode(String group, String name, int number, ProgramSettings config) {

    /** The nodes of a scenario that run programs. */
    public static ImmutableList<ProgramNode> all(Scenario scenario) {
        ImmutableList.Builder<ProgramNode> nodes = ImmutableList.builder();
        for (Group group : scenario.groups()) {
            if (group.program().config() instanceof ProgramSettings config) {
                group.numbers()
                        .forEach((node, number) ->
                                nodes.add(new ProgramNode(group.name(), node.host(), number, config)));
            }
        }
        return nodes.build();
    }

    /** A checker as a program of its own, to find its files. */
    static ProgramNode of(Checker<?> checker, ProgramSettings like) {
        return new ProgramNode("checker", "checker", 1, like.running(checker.folder(), checker.file()));
    }

    /** The command line before the run, when no port is known. */
    public String commandLine() {
        return config.command().expand(name, number, node -> 0);
    }

    /** The working directory that the group names, from its folder. */
    public Optional<String> givenCwd() {
        return config.cwd().map(cwd -> cwd.expand(name, number, node -> 0));
    }

    Launcher launcher() {
        return Launcher.of(config.language());
    }
}
