package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.request.Resolver;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Prepares the arguments for the parser, so that a word of one command also works in the others. A command's own
/// options always win.
public final class Spellings {

    /// An option that stands for another option, in the commands that have a third option.
    private record Alias(String word, String meaning, String inCommandsWith) {}

    /// In a search, `--for` limits the search and not its runs, so only live commands take `--until` for it.
    private static final ImmutableList<Alias> ALIASES = ImmutableList.of(
            new Alias("--nodes", "--sizes", "--sizes"),
            new Alias("--for", "--until", "--until"),
            new Alias("--until", "--for", "--record"),
            new Alias("--out", "--record", "--record"));

    private Spellings() {}

    /// Returns the arguments without aliases. If the command changes a scenario, this declares its unknown options as
    /// possible parameters.
    public static ImmutableList<String> prepare(Console console, CommandLine root, List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        CommandSpec command = root.getCommandSpec();
        int first = 0;
        while (first < words.size() && command.subcommands().containsKey(words.get(first))) {
            command = Objects.requireNonNull(command.subcommands().get(words.get(first++)))
                    .getCommandSpec();
        }
        boolean hasArgument = false;
        for (int i = first; i < words.size() && !words.get(i).equals("--"); i++) {
            String word = words.get(i);
            if (!word.startsWith("--")) {
                if (!hasArgument && beginsWithAddress(command)) {
                    joinHostAndPort(words, i);
                }
                hasArgument = true;
                continue;
            }
            String name = meaning(command, nameOf(word));
            words.set(i, name + word.substring(nameOf(word).length()));
            boolean isAttached = word.contains("=");
            boolean mayTakeNext =
                    !isAttached && i + 1 < words.size() && !words.get(i + 1).startsWith("--");
            boolean mayBeParameter =
                    has(command, name) ? PlacementOptions.has(command.findOption(name)) : ChangeOptions.areIn(command);
            if (mayBeParameter) {
                boolean hasValue =
                        isAttached || (mayTakeNext && (hasArgument || !isOnlyScenario(console, command, words, i + 1)));
                if (!has(command, name)) {
                    ParameterOptions.declare(command, name, hasValue);
                } else if (!hasValue) {
                    words.set(i, name + "="); // the parameter may be a flag, but the parser demands a value
                    continue;
                }
            }
            if (mayTakeNext
                    && has(command, name)
                    && command.findOption(name).arity().max() > 0) {
                i++;
            }
        }
        return ImmutableList.copyOf(words);
    }

    /// Turns `localhost 23600`, as the programs of a course take it, into `localhost:23600`.
    private static void joinHostAndPort(List<String> words, int at) {
        String host = words.get(at);
        boolean isIpv6 = host.contains(":") && InetAddresses.isInetAddress(host);
        boolean isHost = isIpv6 || host.matches("\\w[\\w.-]*|\\[.+]");
        boolean isOnlyPort = host.matches("[0-9]+");
        if (isHost && !isOnlyPort && at + 1 < words.size() && words.get(at + 1).matches("[0-9]{1,5}")) {
            String port = words.remove(at + 1);
            words.set(at, (isIpv6 ? "[" + host + "]" : host) + ":" + port);
        }
    }

    private static boolean beginsWithAddress(CommandSpec command) {
        return command.positionalParameters().stream()
                .anyMatch(argument ->
                        argument.index().contains(0) && argument.paramLabel().contains("HOST"));
    }

    /// Removes the first use of an option with a suitable value from a command line, and returns that value.
    static Optional<String> take(List<String> words, String option, Predicate<String> isSuitable) {
        for (int i = 0; i < words.size(); i++) {
            boolean isAttached = words.get(i).startsWith(option + "=");
            if (isAttached || (words.get(i).equals(option) && i + 1 < words.size())) {
                String value = isAttached ? words.get(i).substring(option.length() + 1) : words.get(i + 1);
                if (!value.startsWith("--") && isSuitable.test(value)) {
                    words.subList(i, i + (isAttached ? 1 : 2)).clear();
                    return Optional.of(value);
                }
            }
        }
        return Optional.empty();
    }

    /// The option in a word such as `--loss=5%`.
    static String nameOf(String word) {
        return word.split("=", 2)[0];
    }

    static boolean has(CommandSpec command, String option) {
        return command.optionsMap().containsKey(option);
    }

    /// The option of a command for which a word stands.
    static String meaning(CommandSpec command, String name) {
        return ALIASES.stream()
                .filter(alias -> alias.word().equals(name)
                        && !has(command, name)
                        && has(command, alias.meaning())
                        && has(command, alias.inCommandsWith()))
                .map(Alias::meaning)
                .findFirst()
                .orElse(name);
    }

    /// Whether the word after an unknown option is the scenario, as in `run --validates bitcoin-lab`, and not the
    /// option's value.
    private static boolean isOnlyScenario(Console console, CommandSpec command, List<String> words, int at) {
        String word = words.get(at);
        boolean isLast = at == words.size() - 1;
        boolean needsScenario = !has(command, "--sizes"); // a study also works without a scenario
        return (isLast && needsScenario)
                || ((isLast || words.get(at + 1).startsWith("--"))
                        && (Resolver.looksLikeScenario(console, word)
                                || new File(console.directory().toAbsolutePath().toFile(), word).isDirectory()));
    }
}
