package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.Suggestions;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports errors in the command line, with suggestions. */
public final class UsageErrorHandler implements IParameterExceptionHandler {

    private static final Pattern UNKNOWN = Pattern.compile("Unknown subcommand '(.*)'\\.");

    /** The commands whose subcommands are declared by algorithms. */
    private static final ImmutableSet<String> ALGORITHMS = ImmutableSet.of("measure");

    private final Console console;

    public UsageErrorHandler(Console console) {
        this.console = console;
    }

    @Override
    public int handleParseException(ParameterException mistake, String[] args) {
        CommandLine command = mistake.getCommandLine();
        String sentence = mistake instanceof UnmatchedArgumentException unmatched
                ? unmatched(command, unmatched.getUnmatched().get(0))
                : sentence(command, String.valueOf(mistake.getMessage()).replaceAll("\\R", " "));
        Optional<String> remedy = mistake instanceof UnmatchedArgumentException unmatched
                ? new CommandSuggester(console, command, unmatched.getUnmatched()).find()
                : Optional.empty();
        if (remedy.isPresent()) {
            return console.refuse(
                    new UsageException(sentence.replaceFirst("\\. .*", "") + ". Try:", ImmutableList.of(remedy.get())));
        }
        int exitCode = console.refuse(sentence);
        console.err().println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return exitCode;
    }

    /** The error message. That of the command {@code help} has its own format. */
    private String sentence(CommandLine command, String message) {
        Matcher unknown = UNKNOWN.matcher(message);
        return unknown.matches() ? unmatched(command, unknown.group(1)) : message;
    }

    private String unmatched(CommandLine command, String word) {
        if (word.startsWith("-")) {
            String name = word.replaceFirst("=.*", "");
            return "unknown option '" + name + "'" + meant(name, options(command));
        } else if (command.getCommandName().matches("live|serve")) {
            return "unknown command '" + word + "'"
                    + ofOtherSide(command, word)
                            .or(() -> beginningWith(command, word))
                            .orElseGet(
                                    () -> meant(word, command.getSubcommands().keySet()));
        } else if (ALGORITHMS.contains(command.getCommandName())) {
            return "unknown command '" + word + "'. "
                    + AlgorithmRegistry.hint(word, command.getSubcommands().keySet());
        } else if (!command.getSubcommands().isEmpty()) {
            return "unknown command '" + word + "'"
                    + meant(word, command.getSubcommands().keySet());
        }
        return "'" + word + "' is an unexpected argument";
    }

    private static ImmutableList<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .collect(ImmutableList.toImmutableList());
    }

    /** The suggestion for an unknown word, as the end of a sentence. */
    public static String meant(String word, Collection<String> known) {
        return Suggestions.to(word, known)
                .map(nearest -> ". Did you mean '" + nearest + "'?")
                .orElseGet(() -> known.stream().collect(Collectors.joining(", ", ". Available: ", "")));
    }

    /** The advice for {@code live gossip}, which has several commands. */
    private static Optional<String> beginningWith(CommandLine command, String word) {
        List<String> names = command.getSubcommands().keySet().stream()
                .filter(name -> name.startsWith(word + "-"))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(". Did you mean '" + String.join("' or '", names) + "'?");
    }

    /** The advice for a server that was asked of {@code live}, or a client that was asked of {@code serve}. */
    private Optional<String> ofOtherSide(CommandLine command, String word) {
        String other = command.getCommandName().equals("live") ? "serve" : "live";
        return console.algorithms().names().stream()
                .flatMap(name -> console.algorithms().algorithm(name).orElseThrow().liveModes().stream())
                .filter(mode -> mode.word().equals(word))
                .findFirst()
                .map(mode -> ". Did you mean '" + other + " " + word + "'?");
    }
}
