package dsim.scenarios.cli.live;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.LogFile;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.output.ResultFile;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.recording.FailedAttempt;
import dsim.scenarios.live.recording.Recorder;
import dsim.scenarios.live.recording.Recording;
import dsim.scenarios.replay.RecordedMode;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.storage.Build;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of all commands that run nodes on real sockets.
public final class LiveOptions {

    @Mixin
    private SharedOption atMost = SharedOption.time("Stops after this time, such as 30s.");

    @Option(names = "--record", paramLabel = "FILE", description = "Records all inputs, for 'dsim replay FILE'.")
    private Optional<Path> record = Optional.empty();

    @Option(
            names = "--record-limit",
            paramLabel = "SIZE",
            defaultValue = "256MiB",
            description = "Maximum size of the recording (default: ${DEFAULT-VALUE}).")
    private String recordLimit = "";

    @Option(names = "--log-file", paramLabel = "FILE", description = "Appends a line for each event to a file.")
    private Optional<Path> logFile = Optional.empty();

    @Mixin
    private SharedOption seed = SharedOption.seed("Random seed (default: a new one, or the scenario's).");

    /// The maximum duration of the run.
    ///
    /// @throws UsageException if it is not a duration
    public Optional<Duration> atMost() {
        return atMost.text()
                .map(text -> OptionValues.value("--for", ValueTypes.atLeast(ValueTypes.DURATION, "1ms"), text));
    }

    /// Creates the file of the recording, if one is requested. It replaces a [FailedAttempt] at the same plan.
    ///
    /// @throws UsageException if any other file has its name, or if it cannot be written
    public Optional<Recorder> recorder(Console console, LivePlan plan) {
        long limit = OptionValues.value("--record-limit", ValueTypes.atLeast(ValueTypes.SIZE, "1KiB"), recordLimit);
        logFile.ifPresent(file -> ResultFile.at(console, file)); // a refusal must leave no empty recording behind
        return record.map(file -> {
            try {
                Path path = console.directory().resolve(file);
                Build build = console.build();
                Predicate<Recording> isOfCommand =
                        header -> RecordedMode.of(console, header).isPresent();
                if (FailedAttempt.isIn(path, plan, build, isOfCommand) && !ResultFile.isReadOnly(path)) {
                    Files.delete(path);
                    console.report("replacing '" + file + "', the recording of an attempt that reached nobody");
                }
                return Recorder.in(path, limit, build.fingerprint());
            } catch (FileAlreadyExistsException _) {
                throw new UsageException("the file '" + file + "' already exists: choose another name, or remove it");
            } catch (IOException e) {
                throw new UsageException("'" + file + "' cannot be written: " + IoErrors.of(e));
            }
        });
    }

    /// Opens the log file, if one is requested.
    ///
    /// @throws UsageException if it cannot be written
    public Optional<LogFile> logFile(Console console) {
        logFile.ifPresent(file -> ResultFile.at(console, file));
        return logFile.map(file -> new LogFile(console, file));
    }

    /// Rejects the options that need a run on real sockets.
    ///
    /// @param option the option that excludes such a run
    /// @throws UsageException if one of them is given
    public void refuseLive(String option) {
        if (record.isPresent() || atMost.text().isPresent() || logFile.isPresent()) {
            throw new UsageException(option + " cannot be combined with --record, --log-file or --for");
        }
    }

    /// The name of the recording as given; empty if there is none.
    public String recordName() {
        return record.map(Path::toString).orElse("");
    }

    public Optional<String> givenSeed() {
        return seed.text();
    }

    /// The given seed, or the seed in the environment, or a random seed: programs on one network need different random
    /// numbers.
    ///
    /// @throws UsageException if it is not a seed
    public long seed(Console console) {
        Optional<String> text =
                seed.text().or(() -> Optional.ofNullable(console.environment().get(Overrides.SEED_VARIABLE)));
        try {
            return text.map(given -> ValueTypes.SEED.parse(given).value())
                    .orElseGet(() -> new SecureRandom().nextLong() >>> 1);
        } catch (IllegalArgumentException e) {
            throw new UsageException("the seed '" + text.orElse("") + "': " + e.getMessage());
        }
    }
}
