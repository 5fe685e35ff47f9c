package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.stored.Build;
import dsim.scenarios.stored.FormerScenarios;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Suggestions;
import dsim.scenarios.yaml.Tree;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Finds the scenario that the command line names: a shipped scenario, a file, a pipe, a record or a live recording. */
public final class ScenarioSource {

    /** The name of a scenario that is read from standard input. */
    private static final String STDIN = "stdin";

    private final Console console;
    private final boolean isLive;

    /** The content of pipes, which can be read only once. */
    private final Map<String, byte[]> piped;

    private final ResourceLoader shipped;

    private final SavedScenario.Finder savedRuns;
    private boolean hasWarned;

    /** A source for names that cannot be saved runs, because dsim has chosen them. */
    public ScenarioSource(Console console) {
        this(console, name -> Optional.empty());
    }

    public ScenarioSource(Console console, SavedScenario.Finder savedRuns) {
        this(console, false, new HashMap<>(), console.algorithms().scenarios(), savedRuns);
    }

    private ScenarioSource(
            Console console,
            boolean isLive,
            Map<String, byte[]> piped,
            ResourceLoader shipped,
            SavedScenario.Finder savedRuns) {
        this.console = console;
        this.isLive = isLive;
        this.piped = piped;
        this.shipped = shipped;
        this.savedRuns = savedRuns;
    }

    /** A source of scenarios to be run on real sockets. */
    public ScenarioSource live() {
        return new ScenarioSource(console, true, piped, shipped, savedRuns);
    }

    /** A source that finds the shipped scenarios as the release of a build had them. */
    public ScenarioSource asOf(Build build) {
        return new ScenarioSource(console, isLive, piped, new FormerScenarios(build, shipped), savedRuns);
    }

    /** The saved run that an argument names. A shipped scenario takes precedence over a directory of the same name. */
    public Optional<SavedScenario> saved(String nameOrFile) {
        return console.algorithms().scenarios().has(nameOrFile) ? Optional.empty() : savedRuns.find(nameOrFile);
    }

    /** The time at which a saved run was cut; empty if it was not cut, or if the settings give it another end. */
    public Optional<Duration> savedEnd(String nameOrFile, List<String> settings) {
        return saved(nameOrFile).flatMap(SavedScenario::until).filter(end -> !ExpandedOptions.changeTheEnd(settings));
    }

    /** Tells the user of a search, which has no {@code --until}, that its runs are longer than the saved run. */
    public void warnOfIgnoredEnd(String nameOrFile, List<String> settings) {
        savedEnd(nameOrFile, settings)
                .ifPresent(end -> console.report("'" + nameOrFile + "' was cut at " + FaultPlan.text(end)
                        + ", but this command runs its scenario to the end"));
    }

    /**
     * Reads a scenario.
     *
     * @throws UsageException if the scenario does not exist
     */
    public ParseResult read(String nameOrFile, Overrides overrides) {
        ScenarioReader simulated = new ScenarioReader(console.algorithms());
        ScenarioReader reader = isLive ? simulated.live(ImmutableMap.of()) : simulated;
        ParseResult reading = open(nameOrFile, (file, files) -> reader.read(file, files, overrides));
        return saved(nameOrFile)
                .map(SavedScenario::setAside)
                .map(reading::withSetAside)
                .orElse(reading);
    }

    /**
     * Reads a scenario without checking its keys.
     *
     * @throws UsageException if the scenario does not exist, or is not readable YAML
     */
    Tree.Mapping merged(String nameOrFile, Overrides overrides) {
        Optional<Tree.Mapping> tree = open(nameOrFile, (file, files) -> ScenarioReader.merged(file, files, overrides));
        if (tree.isEmpty()) {
            valid(read(nameOrFile, overrides));
        }
        return tree.orElseThrow();
    }

    /**
     * Reads a scenario, and reports its errors. Warnings are reported for the first one only.
     *
     * @throws UsageException if the scenario does not exist or is invalid
     */
    public ParseResult valid(String nameOrFile, Overrides overrides) {
        return valid(nameOrFile, overrides, read(nameOrFile, overrides));
    }

    /** Like {@link #valid(String, Overrides)}, for a scenario that has been read already. */
    ParseResult valid(String nameOrFile, Overrides overrides, ParseResult reading) {
        try {
            return valid(reading);
        } catch (UsageException e) {
            List<String> words = new ArrayList<>(console.inputs().arguments());
            for (String setting : overrides.set()) {
                String[] parts = setting.split("=", 2);
                List<String> written = List.of("--set", setting);
                if (parts.length == 2 && !parts[0].contains(".") && Collections.indexOfSubList(words, written) >= 0) {
                    SettingGuess.arguments(console, this, nameOrFile, parts[0], parts[1], false)
                            .ifPresent(whole -> Spellings.replace(words, written, whole));
                }
            }
            throw words.equals(console.inputs().arguments())
                    ? e
                    : new UsageException(
                            "--set needs the whole path of a value:",
                            ImmutableList.of(console.call()
                                    .with(ImmutableList.copyOf(words))
                                    .toString()));
        }
    }

    /** Reports errors and warnings. */
    public ParseResult valid(ParseResult reading) {
        console.err().print(reading.report(!hasWarned, console.screen().width()));
        hasWarned = true;
        if (reading.scenario().isEmpty()) {
            throw new UsageException("");
        }
        console.inputs().run(reading.orThrow());
        return reading;
    }

    private <T> T open(String nameOrFile, BiFunction<String, ResourceLoader, T> reader) {
        ResourceLoader folder = console.inputs().loader(console.directory());
        if (console.algorithms().scenarios().has(nameOrFile)) {
            return reader.apply(nameOrFile + ".yaml", name -> shippedOrOwn(name, folder));
        }
        Optional<SavedScenario> saved = saved(nameOrFile);
        if (saved.isPresent()) {
            String name = saved.get().name() + ".yaml";
            return reader.apply(name, folderWith(name, saved.get().yaml().getBytes(StandardCharsets.UTF_8)));
        }
        Path file = console.directory().resolve(nameOrFile);
        if (isPipe(nameOrFile)) {
            byte[] bytes = piped.computeIfAbsent(
                    nameOrFile,
                    name -> new InputFile(console, name, ResourceLoader.MOST_BYTES >> 20, "expected a scenario")
                            .bytes());

            return InputFile.parsed(nameOrFile, () -> reader.apply(STDIN, folderWith(STDIN, bytes)));
        } else if (Files.isDirectory(file)) {
            throw ArgumentHints.ofDirectory(console, nameOrFile, file, scenariosIn(file));
        } else if (!Files.isRegularFile(file)) {
            throw new UsageException(missing(nameOrFile, file));
        }
        ArgumentHints.refuseOtherKinds(console, nameOrFile, file);
        return InputFile.parsed(nameOrFile, () -> reader.apply(nameOrFile, folder));
    }

    boolean isPipe(String name) {
        Path file = console.directory().resolve(name);
        return name.equals("-") || Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    private ResourceLoader folderWith(String name, byte[] content) {
        return ResourceLoader.folder(console.directory(), ImmutableMap.of(name, content), console.inputs()::read);
    }

    /** With {@code --set}, a shipped scenario can name one of the user's files. */
    private byte[] shippedOrOwn(String name, ResourceLoader folder) throws IOException {
        try {
            return shipped.read(name);
        } catch (FileNotFoundException e) {
            return folder.read(name);
        }
    }

    static boolean isYaml(String file) {
        return file.matches(".*\\.ya?ml");
    }

    private String missing(String nameOrFile, Path file) {
        if (nameOrFile.contains("/") || isYaml(nameOrFile)) {
            ImmutableList<String> beside = beside(file);
            return "no such file: '" + nameOrFile + "'"
                    + Suggestions.to(String.valueOf(file.getFileName()), beside)
                            .map(near -> ". Did you mean '" + nameOrFile.substring(0, nameOrFile.lastIndexOf('/') + 1)
                                    + near + "'?")
                            .orElse("");
        }
        ImmutableList<String> names = ImmutableList.<String>builder()
                .addAll(console.algorithms().scenarios().names())
                .addAll(beside(file))
                .build();
        String withEnding = nameOrFile + ".yaml";
        return "unknown scenario '" + nameOrFile + "'. "
                + AlgorithmRegistry.hint(names.contains(withEnding) ? withEnding : nameOrFile, names);
    }

    /** The scenario files in the directory of a missing file, for suggestions. */
    private static ImmutableList<String> beside(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        return folder == null ? ImmutableList.of() : scenariosIn(folder);
    }

    private static ImmutableList<String> scenariosIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .filter(ScenarioSource::isYaml)
                    .sorted()
                    .collect(ImmutableList.toImmutableList());
        } catch (IOException e) {
            return ImmutableList.of();
        }
    }
}
