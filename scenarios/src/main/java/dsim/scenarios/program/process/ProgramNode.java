package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import dsim.node.Behaviour;
import dsim.random.Seed;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.DrawnNumbers;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Template;
import java.util.Optional;

/// A node that runs a program.
///
/// @param number the number in its name, or 1
/// @param seed the seed of the run
public record ProgramNode(String group, String name, int number, ProgramSettings config, Seed seed) {

    /// The nodes of a scenario that run programs.
    public static ImmutableList<ProgramNode> all(Scenario scenario) {
        ImmutableList.Builder<ProgramNode> nodes = ImmutableList.builder();
        for (Group group : scenario.groups()) {
            if (group.program().config() instanceof ProgramSettings config) {
                group.numbers()
                        .forEach((node, number) ->
                                nodes.add(new ProgramNode(group.name(), node.host(), number, config, scenario.seed())));
            }
        }
        return nodes.build();
    }

    /// A checker as a program of its own, to find its files.
    static ProgramNode of(Checker<?> checker, ProgramSettings like) {
        return new ProgramNode("checker", "checker", 1, like.running(checker.folder(), checker.file()), Seed.of(0));
    }

    /// The command line with the numbers that the seed draws.
    Template command() {
        return config.edition().has(Behaviour.DRAWN_NUMBERS)
                ? DrawnNumbers.drawn(config.command(), seed, name, number)
                : config.command();
    }

    /// The command line before the run, when no port is known.
    public String commandLine() {
        return command().expand(name, number, config.groupSize(), _ -> 0);
    }

    /// The working directory that the group names, from its folder.
    public Optional<String> givenCwd() {
        return config.cwd().map(cwd -> cwd.expand(name, number, config.groupSize(), _ -> 0));
    }

    Launcher launcher() {
        return Launcher.of(config.language());
    }
}
