package dsim.scenarios.cli.record;

import dsim.scenarios.cli.console.CodeFingerprint;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.IoErrors;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.SetAside;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.EventFile;
import dsim.scenarios.run.RecordFolder;
import dsim.scenarios.run.RunPlan;
import dsim.scenarios.run.RunRecord;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.stored.Origin;
import dsim.scenarios.stored.Results;
import dsim.scenarios.stored.StoredRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/** Chooses the directory for the record of a run: the requested one, or else a new one. */
public final class RecordPlace {

    private static final Path RUNS = Path.of("dsim-runs");

    private final Console console;
    private final Optional<RecordFolder> asked;

    private RecordPlace(Console console, Optional<RecordFolder> asked) {
        this.console = console;
        this.asked = asked;
    }

    /**
     * The result of writing a record.
     *
     * @param says the location of the record, or the reason why there is none
     * @param directory the directory, if the record was written
     * @param failure the exit code if a requested file could not be written
     */
    public record Kept(String says, Optional<String> directory, OptionalInt failure) {

        /** No record was written, for a reason that is not an error. */
        public static Kept nowhere(String why) {
            return new Kept("not saved: " + why, Optional.empty(), OptionalInt.empty());
        }
    }

    /**
     * The location for the record of a run.
     *
     * @throws UsageException if the requested directory contains other files
     */
    public static RecordPlace of(Console console, Optional<Path> out, RunPlan plan) {
        return new RecordPlace(console, out.map(directory -> free(console, directory, plan)));
    }

    private static RecordFolder free(Console console, Path directory, RunPlan plan) {
        if (directory.toString().isEmpty()) {
            throw new UsageException("--out needs the name of a directory");
        }
        RecordFolder folder = new RecordFolder(console.directory().resolve(directory));
        Path there = existing(folder.directory().toAbsolutePath().normalize());
        if (!Files.isDirectory(there)) {
            throw new UsageException("'" + directory + "' cannot be used: '" + there + "' is not a directory");
        } else if (!Files.isWritable(there)) {
            throw new UsageException("'" + directory + "' cannot be used: '" + there + "' is not writable");
        }
        try {
            if (folder.isFree()
                    || folder.kept()
                            .filter(kept -> isSameRun(console, kept.plan(), plan))
                            .isPresent()) {
                return folder;
            }
        } catch (IOException e) {
            throw new UsageException("'" + directory + "' cannot be used: " + IoErrors.of(e));
        }
        throw new UsageException("'" + directory + "' already contains other files: choose another directory"
                + " with --out, or remove it");
    }

    /** Whether plans are equal apart from their releases, and from the defaults that the earlier one did not have. */
    private static boolean isSameRun(Console console, RunPlan kept, RunPlan plan) {
        return kept.equals(plan)
                || (kept.name().equals(plan.name())
                        && kept.until().equals(plan.until())
                        && (resolvesTo(console, kept.definition(), plan)
                                || resolvesTo(console, migrated(console, kept), plan)));
    }

    /** A definition that states what its release did without a key, such as {@code tcp: simple}. */
    private static String migrated(Console console, RunPlan kept) {
        return Origin.of(CodeFingerprint.of(console.algorithms())).definition(kept.definition());
    }

    private static boolean resolvesTo(Console console, String definition, RunPlan plan) {
        return new ScenarioReader(console.algorithms())
                .read(plan.name() + ".yaml", definition)
                .definition()
                .equals(Optional.of(plan.definition()));
    }

    /** The longest existing prefix of a path. */
    private static Path existing(Path path) {
        Path there = path;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        return there;
    }

    /** Creates an event log in the requested directory; empty if no directory is requested. */
    public Optional<EventFile> newEvents() throws IOException {
        return asked.isPresent() ? Optional.of(asked.get().newEvents()) : Optional.empty();
    }

    /** Writes the record. */
    public Kept keep(
            RunRecord run,
            Changes changes,
            SetAside setAside,
            RunResult result,
            long wallMillis,
            Optional<EventFile> events) {
        String record = StoredRecord.print(
                CodeFingerprint.of(console.algorithms()), run, changes, setAside.checks(), result, wallMillis);
        try {
            if (asked.isEmpty()) {
                return keepInRuns(
                        result.scenario().name() + "-seed" + result.scenario().seed(), record);
            }
            RecordFolder folder = asked.get();
            boolean isNew = folder.writeIfAbsent(record);
            Optional<Kept> refusal = isNew || folder.keeps(record) ? Optional.empty() : refusal(folder, run, result);
            if (refusal.isEmpty() && events.isPresent()) {
                events.get().keep();
            }
            return refusal.orElseGet(() -> kept(folder, isNew));
        } catch (IOException e) {
            return new Kept(
                    "not saved: " + IoErrors.of(e),
                    Optional.empty(),
                    asked.isPresent() ? OptionalInt.of(ExitCode.USAGE) : OptionalInt.empty());
        }
    }

    private Kept keepInRuns(String name, String record) throws IOException {
        while (true) { // another run may take a free directory first
            RecordFolder folder = RecordFolder.forRun(console.directory().resolve(RUNS), name, record);
            boolean isNew = folder.writeIfAbsent(record);
            if (isNew || folder.keeps(record)) {
                return kept(folder, isNew);
            }
        }
    }

    /** Why the record that a directory already has cannot stand for a run; empty if it can. */
    private Optional<Kept> refusal(RecordFolder folder, RunRecord run, RunResult result) throws IOException {
        String has = "not saved: " + directory(folder) + " has a record of ";
        Optional<RunRecord> kept = folder.kept().filter(each -> isSameRun(console, each.plan(), run.plan()));
        if (kept.isEmpty()) {
            return Optional.of(new Kept(has + "another run", Optional.empty(), OptionalInt.of(ExitCode.USAGE)));
        }
        boolean isSameDigest = kept.get().digest().equals(run.digest());
        if (isSameDigest && hasResults(folder, result)) {
            return Optional.empty();
        }
        return Optional.of(new Kept(
                has + "this run with " + (isSameDigest ? "other results" : "another digest") + "; compare them",
                Optional.of(directory(folder)),
                OptionalInt.of(ExitCode.DIVERGED)));
    }

    private static boolean hasResults(RecordFolder folder, RunResult result) throws IOException {
        try {
            StoredRecord stored =
                    StoredRecord.parse(Files.readAllBytes(folder.directory().resolve(RecordFolder.RUN)));
            return !stored.isModified()
                    && stored.results().changedIn(Results.of(result)).isEmpty();
        } catch (BrokenRecordException e) {
            return false;
        }
    }

    private Kept kept(RecordFolder folder, boolean isNew) {
        String file = directory(folder) + "/" + RecordFolder.RUN;
        return new Kept(isNew ? file : file + " (unchanged)", Optional.of(directory(folder)), OptionalInt.empty());
    }

    /** The directory as shown to the user: relative, unless it was given as absolute. */
    private String directory(RecordFolder folder) {
        Path directory = folder.directory();
        return (directory.isAbsolute() == console.directory().isAbsolute()
                        ? console.directory().relativize(directory)
                        : directory)
                .toString();
    }
}
