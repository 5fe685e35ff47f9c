package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.workspace.UsageException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The subcommands of a command, in the order of its help. Created on demand, since creating all of them takes longer
/// than a small run: if the arguments name a subcommand, only that one is created; help and error messages need all,
/// but without subcommands of their own.
public final class Subcommands {

    /// Instead of the arguments: all subcommands, with all that are below them.
    public static final ImmutableList<String> ALL = ImmutableList.of("--all");

    private final Map<String, Function<ImmutableList<String>, Object>> makers = new LinkedHashMap<>();

    /// Adds a subcommand without subcommands of its own.
    public Subcommands with(String name, Supplier<Object> maker) {
        return with(name, _ -> maker.get());
    }

    /// Adds a subcommand with subcommands of its own.
    ///
    /// @param maker creates it from the arguments after its name
    /// @throws UsageException if the name is already in use, because two algorithms declare it
    public Subcommands with(String name, Function<ImmutableList<String>, Object> maker) {
        if (makers.putIfAbsent(name, maker) != null) {
            throw new UsageException("two commands have the name '" + name + "'");
        }
        return this;
    }

    /// The names of the subcommands, separated by commas.
    public String names() {
        return String.join(", ", makers.keySet());
    }

    /// Whether the arguments name one of these subcommands, or need none.
    public boolean areEnoughFor(ImmutableList<String> words) {
        return words.isEmpty() || makers.containsKey(words.getFirst());
    }

    /// The parent command with the subcommands that the arguments need.
    ///
    /// @param words the arguments after the name of the parent command; if there are none, it needs no subcommands
    public CommandLine below(Object above, ImmutableList<String> words) {
        CommandLine line = new CommandLine(above);
        if (words.isEmpty()) {
            return line;
        } else if (areEnoughFor(words)) {
            ImmutableList<String> behind = words.subList(1, words.size());
            line.addSubcommand(
                    words.getFirst(),
                    Objects.requireNonNull(makers.get(words.getFirst())).apply(behind));
        } else {
            makers.forEach((name, maker) ->
                    line.addSubcommand(name, maker.apply(words.equals(ALL) ? ALL : ImmutableList.of())));
        }
        return line;
    }

    /// A command that does nothing without a subcommand.
    ///
    /// @param words the arguments after its name
    /// @param question the error if no subcommand is named
    public CommandLine group(
            ImmutableList<String> words,
            String description,
            Supplier<String> question,
            dsim.document.Command... examples) {
        CommandLine line = below(
                new Group(question, Stream.of(examples).map(Object::toString).collect(ImmutableList.toImmutableList())),
                words);
        line.getCommandSpec().usageMessage().description(description);
        return line;
    }

    @Command(mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND", commandListHeading = "%nCommands:%n")
    private record Group(Supplier<String> question, ImmutableList<String> examples) implements Runnable {

        @Override
        public void run() {
            throw new UsageException(question.get(), examples);
        }
    }
}
