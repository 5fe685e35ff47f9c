package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Command;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.yaml.Tree;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Finds the command that was probably meant by a command line with words that fit nowhere. */
final class CommandSuggester {

    /** What some algorithms call the two transports. */
    private static final ImmutableMap<String, String> TRANSPORTS = ImmutableMap.of("tcp", "stream", "udp", "datagram");

    private final Console console;
    private final CommandLine command;
    private final List<String> unmatched;
    private final List<String> arguments;

    /** The first word that fits nowhere, and its index among the arguments. */
    private final String word;

    private final int at;

    /** The command is the last one that the arguments have named. */
    CommandSuggester(Console console, CommandLine command, List<String> unmatched) {
        this.console = console;
        this.command = command;
        this.unmatched = unmatched;
        this.arguments = console.inputs().arguments();
        this.word = unmatched.get(0);
        this.at = arguments.lastIndexOf(word);
    }

    Optional<String> find() {
        if (at < 0) {
            return Optional.empty();
        }
        return switch (command.getCommandSpec().qualifiedName()) {
            case "dsim", "dsim live" -> isScenario() ? replacing(at, at, "run") : Optional.empty();
            case "dsim measure" -> valuesToFit().or(this::study);
            case "dsim measure alpha" -> valuesToFit().or(this::redirection);
            default ->
                manySeeds()
                        .or(this::redirection)
                        .or(this::joinedAddress)
                        .or(this::fault)
                        .or(this::setting);
        };
    }

    /** The command line with other words in place of some arguments. */
    private Optional<String> replacing(int from, int to, String... words) {
        List<String> changed = new ArrayList<>(arguments);
        changed.subList(from, to).clear();
        changed.addAll(from, List.of(words));
        return Optional.of(console.call().with(ImmutableList.copyOf(changed)).toString());
    }

    private String previous() {
        return at == 0 ? "" : arguments.get(at - 1);
    }

    private boolean isFile() {
        try {
            return Files.isRegularFile(console.directory().resolve(word));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private boolean isScenario() {
        return console.algorithms().scenarios().has(word) || ScenarioSource.isYaml(word);
    }

    /** The suggestion for {@code measure degrees.csv}. */
    private Optional<String> valuesToFit() {
        return isFile() && !previous().startsWith("-")
                ? Optional.of(console.call().with("measure", "powerlaw", word).toString())
                : Optional.empty();
    }

    /** The suggestion for {@code measure gossip}: the study whose description has the word. */
    private Optional<String> study() {
        return command.getSubcommands().entrySet().stream()
                .filter(study -> String.join(
                                " ",
                                study.getValue().getCommandSpec().usageMessage().description())
                        .toLowerCase(Locale.ROOT)
                        .contains(word))
                .findFirst()
                .map(study -> console.call().with("measure", study.getKey()).toString());
    }

    /** The suggestion for {@code run --seeds 1..10}. */
    private Optional<String> manySeeds() {
        return arguments.get(0).equals("run") && word.matches("--seeds(=.*)?")
                ? replacing(0, 1, "sweep")
                : Optional.empty();
    }

    /** The suggestion for {@code --json report.json}. */
    private Optional<String> redirection() {
        return previous().equals("--json") && word.endsWith(".json")
                ? replacing(at, at + 1).map(line -> line + " > " + new Command(ImmutableList.of(word)))
                : Optional.empty();
    }

    /** For {@code live bully localhost 23600}, as the programs of a course are called. */
    private Optional<String> joinedAddress() {
        return at == 3
                        && arguments.get(0).equals("live")
                        && word.matches("[0-9]{1,5}")
                        && previous().matches("\\w[\\w.-]*")
                ? replacing(at - 1, at + 1, previous() + ":" + word)
                : Optional.empty();
    }

    private boolean hasShortOptions() {
        return command.getCommandSpec().findOption(ShortOption.CRASH.flag()) != null;
    }

    /** The first positional argument of the command. */
    private String scenario() {
        return command.getCommandSpec().positionalParameters().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .findFirst()
                .orElse("");
    }

    /** The suggestion for other words for an event in the life of a node, such as {@code --kill p3@5s} or {@code --join p3@5s}. */
    private Optional<String> fault() {
        if (!hasShortOptions() || unmatched.size() < 2) {
            return Optional.empty();
        }
        return ShortFault.parse(ShortOption.CRASH, unmatched.get(1)).flatMap(event -> switch (word) {
            case "--kill", "--fail", "--stop" -> replacing(at, at + 1, ShortOption.CRASH.flag());
            case "--isolate", "--split", "--cut" -> replacing(at, at + 1, ShortOption.PARTITION.flag());
            case "--join", "--start", "--late" ->
                replacing(
                        at,
                        at + 2,
                        event.nodes().stream()
                                .flatMap(node -> Stream.of("--set", "nodes." + node + ".start=" + event.at()))
                                .toArray(String[]::new));
            case "--pause", "--restart", "--power-loss" ->
                nextFault().flatMap(path -> replacing(at, at + 2, "--set", path + "=" + event.yaml(word.substring(2))));
            default -> Optional.empty();
        });
    }

    /** The path that adds a fault to the scenario. */
    private Optional<String> nextFault() {
        try {
            Tree.Mapping written = new ScenarioSource(console).merged(scenario(), Overrides.none());
            return Optional.of(ShortOption.CRASH.path(
                    Integer.toString(FaultPlan.faults(written).size())));
        } catch (UsageException e) {
            return Optional.empty(); // there is no such scenario
        }
    }

    /** The suggestion for an option that is a value of the scenario, such as {@code --peers 10}. */
    private Optional<String> setting() {
        if (!word.startsWith("--") || command.getCommandSpec().findOption("--set") == null) {
            return Optional.empty();
        }
        List<String> wrong = unmatched.subList(0, word.contains("=") ? 1 : Math.min(2, unmatched.size()));
        String[] setting = String.join("=", wrong).substring(2).split("=", 2);
        return setting.length < 2
                ? Optional.empty()
                : spellings(setting[1])
                        .flatMap(value ->
                                SettingGuess.command(console, scenario(), setting[0], value, wrong, hasShortOptions())
                                        .stream())
                        .findFirst();
    }

    /** A value as it was written, and then as a scenario would spell it. People often leave out the "/s" of a rate. */
    private static Stream<String> spellings(String value) {
        return Stream.of(value, TRANSPORTS.getOrDefault(value, value), value + "/s")
                .distinct();
    }
}
