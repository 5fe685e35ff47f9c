package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.Subcommands;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.Labs;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;

/// `live` and `serve`: the commands that run algorithms on real sockets.
public final class LiveCommand {

    private LiveCommand() {}

    public static CommandLine live(Console console, ImmutableList<String> words) {
        return of(
                        console,
                        LiveModeDefinition.Command.LIVE,
                        words,
                        new Subcommands().with("run", () -> new LiveRunCommand(console)))
                .group(
                        words,
                        "Runs clients and peers on real sockets, with other programs.",
                        () -> "name a command: run, " + names(console, LiveModeDefinition.Command.LIVE)
                                + ". For example:",
                        console.call().with("live", "run", "bully-leader-crash"));
    }

    public static CommandLine serve(Console console, ImmutableList<String> words) {
        return of(console, LiveModeDefinition.Command.SERVE, words, new Subcommands())
                .group(
                        words,
                        "Runs a server on real sockets, until Ctrl-C or --for.",
                        () -> "name a server: " + names(console, LiveModeDefinition.Command.SERVE) + ". For example:",
                        console.call().with("serve", "gcd"));
    }

    private static String names(Console console, LiveModeDefinition.Command command) {
        return of(console, command, Subcommands.ALL, new Subcommands()).names();
    }

    /// Replaces `serve LAB` by the command of the lab's server, unless an algorithm has a server of that name.
    public static ImmutableList<String> withServerOfLab(Console console, ImmutableList<String> words) {
        List<String> server = words.size() > 1 && words.get(0).equals("serve")
                ? Labs.named(words.get(1)).map(Lab::server).orElse(ImmutableList.of())
                : List.of();
        ImmutableList<String> behind = words.subList(1, words.size());
        return server.isEmpty()
                        || of(console, LiveModeDefinition.Command.SERVE, behind, new Subcommands())
                                .areEnoughFor(behind)
                ? words
                : ImmutableList.copyOf(Iterables.concat(server, Iterables.skip(words, 2)));
    }

    /// Adds the live mode that the arguments name, or else all. Descriptions are loaded on demand, starting with
    /// algorithms whose name contains the mode's name.
    ///
    /// @throws dsim.scenarios.workspace.UsageException if two algorithms declare modes of the same name
    private static Subcommands of(
            Console console, LiveModeDefinition.Command command, ImmutableList<String> words, Subcommands commands) {
        String word = words.isEmpty() ? "" : words.getFirst();
        AlgorithmRegistry registry = console.algorithms();
        registry.names().stream()
                .sorted(Comparator.comparing(name -> !name.contains(word)))
                .takeWhile(_ -> !commands.areEnoughFor(words))
                .map(name -> registry.algorithm(name).orElseThrow())
                .forEach(algorithm -> addModes(commands, command, console, algorithm));
        return commands;
    }

    private static <C extends Record, M, T> void addModes(
            Subcommands commands,
            LiveModeDefinition.Command command,
            Console console,
            AlgorithmDefinition<C, M, T> algorithm) {
        for (LiveModeDefinition<C, M, ?> mode : algorithm.liveModes()) {
            if (mode.command() == command) {
                commands.with(mode.word(), _ -> AlgorithmCommand.of(console, algorithm, mode));
            }
        }
    }
}
