package dsim.scenarios.cli.option;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.request.FaultPlan;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.request.SettingGuess;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Tree;
import java.nio.file.InvalidPathException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Mends the unknown options of a command about a scenario. It suggests a command only if it can mend all of them. */
final class OptionSuggester {

    private final Request request;
    private final Tree.Mapping written;
    private final ParameterOptions parameters;
    private int addedFaults;

    private OptionSuggester(Console console, Request request) {
        this.request = request;
        this.written = request.tree();
        this.parameters = new ParameterOptions(console, written);
    }

    /** The suggester for a command whose first argument is a scenario or a saved run; empty for other commands. */
    static Optional<OptionSuggester> of(Console console, CommandSpec command) {
        try {
            return command.positionalParameters().stream()
                    .filter(any -> Spellings.has(command, "--run-programs")
                            || command.name().equals("grade"))
                    .flatMap(parameter -> parameter.originalStringValues().stream())
                    .findFirst()
                    .filter(name -> command.name().equals("replay")
                            ? Resolver.kindOf(console, name).isSavedRun()
                            : Resolver.kindOf(console, name) != Resolver.Kind.PIPE)
                    .map(name -> new OptionSuggester(
                            console, Resolver.forReading(console).scenario(name).unchanged()));
        } catch (UsageException | InvalidPathException e) {
            return Optional.empty(); // there is no such scenario
        }
    }

    List<String> parameters() {
        return parameters.names();
    }

    /** The arguments with a replacement for each option that the command lacks; empty if an option has none. */
    Optional<List<String>> mend(CommandSpec command, List<String> arguments) {
        List<String> mended = new ArrayList<>();
        for (Deque<String> words = new ArrayDeque<>(arguments); !words.isEmpty(); ) {
            String word = words.pop();
            String name = Spellings.nameOf(word);
            String value = word.contains("=") ? word.substring(name.length() + 1) : Strings.nullToEmpty(words.peek());
            if (!word.startsWith("--") || accepts(command, name, value)) {
                mended.add(word);
                continue;
            } else if (!word.contains("=")) {
                words.poll();
            }
            Optional<List<String>> replacement = value.isEmpty() || !Spellings.has(command, "--set")
                    ? Optional.empty()
                    : fault(command, name, value).or(() -> setting(command, name, value));
            if (replacement.isEmpty()) {
                return Optional.empty();
            }
            mended.addAll(replacement.get());
        }
        boolean isContradictory = Stream.of(ShortOption.LOSS, ShortOption.LATENCY)
                .anyMatch(
                        option -> Collections.frequency(Lists.transform(mended, Spellings::nameOf), option.flag()) > 1);
        return isContradictory ? Optional.empty() : Optional.of(mended);
    }

    private boolean accepts(CommandSpec command, String option, String value) {
        return option.equals("--")
                || Spellings.has(command, option) && !ParameterOptions.isDeclared(command.findOption(option))
                || ChangeOptions.areIn(command) && parameters.has(option, value);
    }

    /** Other words for an event in the life of a node, such as {@code --kill p3@5s} or {@code --join p3@5s}. */
    private Optional<List<String>> fault(CommandSpec command, String option, String value) {
        return ShortFault.parse(ShortOption.CRASH, value)
                .filter(any -> ChangeOptions.areIn(command))
                .flatMap(event -> switch (option) {
                    case "--kill", "--fail", "--stop" -> Optional.of(List.of(ShortOption.CRASH.flag(), value));
                    case "--isolate", "--split", "--cut" -> Optional.of(List.of(ShortOption.PARTITION.flag(), value));
                    case "--join", "--start", "--late" ->
                        Optional.of(event.nodes().stream()
                                .flatMap(node -> Stream.of("--set", "nodes." + node + ".start=" + event.at()))
                                .toList());
                    case "--pause", "--restart", "--power-loss" ->
                        Optional.of(List.of("--set", nextFault() + "=" + event.yaml(option.substring(2))));
                    default -> Optional.empty();
                });
    }

    private String nextFault() {
        return ShortOption.CRASH.path(Integer.toString(FaultPlan.faults(written).size() + addedFaults++));
    }

    /** A value of the scenario, such as {@code --peers 10}. People often leave out the "/s" of a rate. */
    private Optional<List<String>> setting(CommandSpec command, String option, String value) {
        if (option.equals("--jitter")) {
            return withJitter(value).flatMap(range -> setting(command, ShortOption.LATENCY.flag(), range));
        }
        return Stream.of(value, value + "/s")
                .flatMap(spelling ->
                        SettingGuess.arguments(request, option.substring(2), spelling, ChangeOptions.areIn(command))
                                .stream())
                .findFirst();
    }

    /** Jitter is the width of a range of latencies. The range begins at the scenario's shortest latency, if it states one. */
    private Optional<String> withJitter(String jitter) {
        String shortest = written.value("network").orElse(null) instanceof Tree.Mapping network
                ? network.text("latency").orElse("0s").split("\\.\\.", 2)[0]
                : "0s";
        try {
            return Optional.of(shortest + ".."
                    + FaultPlan.text(ValueTypes.DURATION.parse(shortest).plus(ValueTypes.DURATION.parse(jitter))));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
