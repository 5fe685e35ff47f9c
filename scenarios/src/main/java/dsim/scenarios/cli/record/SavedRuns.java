package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.SavedScenario;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.option.StoredRuns;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ProgramPaths;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.SetAside;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.stored.FormerScenarios;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.ResolvedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Turns records and live recordings into scenarios, for all commands that take a scenario. It reads each saved run once. */
public final class SavedRuns implements SavedScenario.Finder {

    private final Console console;
    private final ProgramConsent consent;
    private final Map<String, Optional<SavedScenario>> found = new HashMap<>();

    private SavedRuns(Console console, ProgramConsent consent) {
        this.console = console;
        this.consent = consent;
    }

    /** The source of a command that runs the scenario that the user names. */
    public static ScenarioSource source(Console console, ProgramConsent consent) {
        return new ScenarioSource(console, new SavedRuns(console, consent));
    }

    /** The source of a command that only reads the scenario. */
    public static ScenarioSource sourceForReading(Console console) {
        return source(console, ProgramConsent.needless());
    }

    @Override
    public Optional<SavedScenario> find(String argument) {
        return found.computeIfAbsent(argument, this::read);
    }

    private Optional<SavedScenario> read(String argument) {
        Path file = RecordedRun.file(console, Path.of(argument));
        try {
            if (RecordingReplay.isRecording(file)) {
                return Optional.of(model(argument, file));
            } else if (JournalReport.isJournal(file)) {
                throw new BrokenRecordException("a journal does not contain its scenario");
            }
            boolean isInDirectory = Files.isDirectory(console.directory().resolve(argument));
            return Files.isRegularFile(file)
                            && (isInDirectory || Files.isReadable(file) && StoredRuns.isStoredRun(file))
                    ? Optional.of(scenario(RecordedRun.read(console, Path.of(argument), consent)))
                    : Optional.empty();
        } catch (BrokenRecordException e) {
            throw new UsageException("'" + argument + "' gives no scenario: " + e.getMessage());
        } catch (IOException e) {
            throw new UsageException("'" + argument + "' cannot be read: " + IoErrors.of(e));
        }
    }

    /** The comment at the top of a model says what the model leaves out. */
    private SavedScenario model(String argument, Path file) throws IOException, BrokenRecordException {
        String yaml = ScenarioExport.of(console, argument, console.directory());
        yaml.lines()
                .takeWhile(line -> line.startsWith("#"))
                .forEach(line -> console.report(line.substring(1).strip()));
        return new SavedScenario(
                RecordingReplay.scenario(console, file).name(),
                yaml,
                ImmutableList.of(),
                SetAside.NONE,
                Optional.empty(),
                Optional.empty());
    }

    private SavedScenario scenario(RecordedRun run) throws BrokenRecordException {
        if (run.stored().isModified()) {
            throw new BrokenRecordException("the record was modified");
        }
        Optional<Duration> until = run.record().plan().until();
        ImmutableList<String> settings = run.stored().changes().stream()
                .flatMap(changes -> changes.values().entrySet().stream())
                .filter(change -> until.isEmpty() || !change.getKey().equals("stop.at"))
                .map(change -> change.getKey() + "="
                        + (change.getValue().equals(OptionValues.REMOVED) ? "" : change.getValue()))
                .collect(ImmutableList.toImmutableList());
        String definition = ResolvedText.of(ProgramPaths.map(
                run.reading().definition().flatMap(RequestedRun::tree).orElseThrow(),
                path -> RecordExport.seenFrom(
                        console.directory(), run.directory().toAbsolutePath().resolve(path))));
        String name = run.scenario().name();
        Optional<String> written = asWritten(run, settings);
        return new SavedScenario(
                name,
                written.orElse(definition),
                settings,
                new SetAside(run.stored().setAside()),
                until,
                written.map(any -> console.algorithms().scenarios().has(name) ? name : name + ".yaml"));
    }

    /**
     * The scenario of a record without its defaults, if the file that it was made from still gives the same definition. Some defaults
     * depend on other values, such as the timeouts of a dialect. They can follow a change only if they are not written out.
     */
    private Optional<String> asWritten(RecordedRun run, ImmutableList<String> settings) {
        Scenario scenario = run.scenario();
        String file = scenario.name() + ".yaml";
        boolean isShipped = console.algorithms().scenarios().has(scenario.name());
        if (scenario.hasPrograms()
                || !isShipped && !Files.isRegularFile(console.directory().resolve(file))) {
            return Optional.empty();
        }
        ParseResult reading = new ScenarioReader(console.algorithms())
                .read(
                        file,
                        isShipped
                                ? new FormerScenarios(
                                        run.stored().origin().build(),
                                        console.algorithms().scenarios())
                                : console.inputs().loader(console.directory()),
                        new Overrides(settings, Optional.of(scenario.seed().text()), ImmutableMap.of()));
        return reading.definition().equals(run.reading().definition())
                ? reading.draft().map(ScenarioDraft::text)
                : Optional.empty();
    }
}
