package dsim.scenarios.cli.record;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.live.LiveReplayRun;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.RecordFolder;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.workspace.UsageException;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A run named on the command line: a scenario, the record of a run, or the recording of a live run.
 *
 * @param isLive whether the name refers to a live recording
 */
public record NamedRun(String name, boolean isLive, Reading<Scenario> definition, Runner runner) {

    /**
     * An execution of the run.
     *
     * @param divergence the stored run, if the execution differs from it
     */
    public record Execution(RunResult result, Optional<Divergence> divergence) {}

    /** Work that may find the record broken. */
    interface Reading<T> {
        T get() throws BrokenRecordException, IOException;
    }

    /** Executes a run. */
    interface Runner {
        Execution run(Consumer<Scenario> before, TraceSink... sinks) throws BrokenRecordException, IOException;
    }

    /**
     * Finds a run.
     *
     * @param source reads scenarios; the same one for all runs of a command, since a pipe can be read only once
     * @param overrides the values that override a scenario, or the scenario of a saved run
     * @throws UsageException if the run does not exist or is invalid
     */
    public static NamedRun of(
            Console console, ScenarioSource source, String name, Overrides overrides, ProgramConsent consent) {
        Path file = RecordedRun.file(console, Path.of(name));
        boolean isLive = RecordingReplay.isRecording(file);
        if (!isLive && !name.endsWith(".json") && !(file.endsWith(RecordFolder.RUN) && Files.isRegularFile(file))) {
            return ofScenario(source, name, overrides, consent);
        } else if (!overrides.set().isEmpty() || overrides.seed().isPresent()) {
            return ofScenario(
                    source, console.algorithms().scenarios().has(name) ? "./" + name : name, overrides, consent);
        }
        return new NamedRun(
                name,
                isLive,
                () -> isLive
                        ? RecordingReplay.scenario(console, file)
                        : RecordedRun.read(console, Path.of(name), consent).scenario(),
                isLive ? (before, sinks) -> replay(console, file, before, sinks) : ofRecord(console, name, consent));
    }

    private static NamedRun ofScenario(
            ScenarioSource source, String name, Overrides overrides, ProgramConsent consent) {
        Scenario whole = source.valid(name, overrides).orThrow();
        Scenario scenario =
                source.savedEnd(name, overrides.set()).map(whole::until).orElse(whole);
        if (scenario.hasPrograms() && !name.matches(".*\\.ya?ml")) {
            consent.require(name); // the user may take it for a record
        }
        return new NamedRun(name, false, () -> scenario, (before, sinks) -> {
            before.accept(scenario);
            return new Execution(ScenarioRun.of(scenario, sinks), Optional.empty());
        });
    }

    private static Runner ofRecord(Console console, String name, ProgramConsent consent) {
        return (before, sinks) -> {
            RecordedRun recorded = RecordedRun.read(console, Path.of(name), consent);
            before.accept(recorded.scenario());
            RunResult again = ScenarioRun.of(recorded.scenario(), sinks);
            if (again.digest().equals(recorded.record().digest())) {
                return new Execution(again, Optional.empty());
            } else if (recorded.stored().isModified()) {
                throw new BrokenRecordException("its replay differs: see 'replay " + name + "'");
            }
            return new Execution(again, Optional.of(recorded.beside(again)));
        };
    }

    private static Execution replay(Console console, Path file, Consumer<Scenario> before, TraceSink... sinks)
            throws BrokenRecordException, IOException {
        before.accept(RecordingReplay.scenario(console, file));
        LiveReplayRun replay = RecordingReplay.run(console, file, sinks);
        if (replay.isModified()) {
            throw new BrokenRecordException("the record was modified, and the run differs from it");
        }
        return new Execution(replay.result().run(), RecordingReplay.divergence(replay));
    }

    /**
     * Executes the run. Each call gives the same result.
     *
     * @throws UsageException if its record is invalid
     */
    public Execution run(TraceSink... sinks) throws IOException {
        return prepareAndRun(scenario -> {}, sinks);
    }

    /** As {@link #run}, for sinks that have to know the scenario before its first event. */
    public Execution prepareAndRun(Consumer<Scenario> before, TraceSink... sinks) throws IOException {
        return usable(() -> runner.run(before, sinks));
    }

    /** Reads the scenario without running it. */
    public Scenario scenario() throws IOException {
        return usable(definition);
    }

    private <T> T usable(Reading<T> reading) throws IOException {
        try {
            return reading.get();
        } catch (BrokenRecordException e) {
            throw new UsageException("'" + name + "' cannot be used: " + e.getMessage());
        }
    }
}
