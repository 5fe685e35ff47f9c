package dsim.scenarios.storage;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.reports.print.JsonPrinter;
import dsim.reports.table.SavedText;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.program.process.RunState;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.SeedList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An append-only file of the finished runs of a sweep. A sweep that was interrupted resumes from it. Each line holds a
 * checksum and a JSON object with the key and the summary of one run. Incomplete and damaged lines are ignored. Not
 * thread-safe. Only one process can open the file at a time.
 *
 * <p>The key of a run is its seed and a hash of the resolved scenario and its programs. Runs of an edited scenario are
 * therefore not reused. The first line identifies the build of the program; another build leaves the file as it is.
 * Journals of one build can be concatenated.
 */
public final class Journal implements Closeable {

    private static final int BYTES_MAX = 1 << 30;

    private final FileChannel file;
    private final FileLock lock;
    private final Map<String, RunSummary> kept = new LinkedHashMap<>();

    /** The stored lines that nobody has asked for yet, by the key of their run. */
    private final Map<String, String> unparsed = new HashMap<>();

    /** The member {@code details} of the runs that have one. */
    private final Map<String, Map<?, ?>> details = new HashMap<>();

    private Journal(FileChannel file, FileLock lock) {
        this.file = file;
        this.lock = lock;
    }

    /** Another process has the journal open. */
    public static final class BusyException extends IOException {

        private static final long serialVersionUID = 1;

        private BusyException(Path path) {
            super("another sweep uses " + path);
        }
    }

    /** The file is not a journal of this build. The message completes a sentence that begins with its name. */
    public static final class ForeignException extends IOException {

        private static final long serialVersionUID = 1;

        private ForeignException(String message) {
            super(message);
        }
    }

    /**
     * Opens a journal, or creates it.
     *
     * @param build this program
     * @param anew whether to discard existing runs of this build
     * @throws ForeignException if the file has other content
     * @throws BusyException if the journal is already open, in this process or another
     * @throws IOException if it cannot be read or written
     */
    public static Journal open(Path path, Build build, boolean anew) throws IOException {
        Path folder = path.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        if (Files.isRegularFile(path) && !Files.isWritable(path)) {
            try (FileChannel readOnly = FileChannel.open(path)) {
                runsOf(build, readOnly); // recognizes another build's journal, which need not be writable
            }
        }
        FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            FileLock lock = file.tryLock();
            if (lock == null) {
                throw new BusyException(path);
            }
            Journal journal = new Journal(file, lock);
            journal.begin(build, anew);
            return journal;
        } catch (OverlappingFileLockException e) {
            file.close();
            throw new BusyException(path);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Reads up to a number of bytes from a position on. */
    private static byte[] bytesAt(FileChannel file, long position, int length) throws IOException {
        return Channels.newInputStream(file.position(position)).readNBytes(length);
    }

    private static List<String> runsOf(Build build, FileChannel file) throws IOException {
        if (file.size() > BYTES_MAX) {
            throw new IOException("it has more than 1 GiB: remove it to start again");
        }
        String head = StoredJournal.head(build);
        if (file.size() <= head.length() && head.startsWith(SavedText.decodeLenient(bytesAt(file, 0, head.length())))) {
            return List.of(); // new, or killed while it wrote the first line
        }
        try {
            StoredJournal stored = StoredJournal.read(Channels.newInputStream(file.position(0)));
            if (stored.origin().isLaterThan(build)) {
                throw new ForeignException("was written by a later release (" + stored.origin() + ")");
            } else if (!stored.origin().build().equals(build)) {
                throw new ForeignException(
                        "has " + Numbers.counted(stored.lines().size(), "run") + " of another build (" + stored.origin()
                                + ")");
            }
            return stored.lines();
        } catch (BrokenRecordException e) {
            throw new ForeignException("names no build (" + e.getMessage() + ")");
        }
    }

    private void begin(Build build, boolean anew) throws IOException {
        List<String> runs = runsOf(build, file);
        if (anew || runs.isEmpty()) {
            file.truncate(0);
            append(StoredJournal.head(build));
            return;
        }
        runs.forEach(line -> StoredJournal.keyIn(line).ifPresent(key -> unparsed.put(key, line)));
        byte last = bytesAt(file, file.size() - 1, 1)[0];
        if (last != '\n') {
            append("\n"); // the last line is incomplete
        }
    }

    private void parse(String name) {
        Optional.ofNullable(unparsed.remove(name))
                .flatMap(StoredJournal::object)
                .ifPresent(this::recall);
    }

    private void recall(Map<?, ?> run) {
        try {
            kept.put(JsonReader.text(run, "run"), RunSummary.parse(run));
            if (run.get("details") instanceof Map<?, ?> object) {
                details.put(JsonReader.text(run, "run"), object);
            }
        } catch (BrokenRecordException e) {
            // it will be run again
        }
    }

    /** The number of runs with these seeds that the journal holds for the {@linkplain #keyOf keys} of some points. */
    public long count(Stream<String> points, SeedList seeds) {
        return kept.isEmpty() && unparsed.isEmpty()
                ? 0
                : points.mapToLong(point -> LongStream.range(0, seeds.size())
                                .filter(index -> find(point, seeds.get(index)).isPresent())
                                .count())
                        .sum();
    }

    /**
     * The summary of a run; empty if the journal does not hold it, or if it depends on files that the key does not
     * cover.
     *
     * @param point the {@linkplain #keyOf key} of the point
     */
    public Optional<RunSummary> find(String point, Seed seed) {
        parse(name(point, seed));
        return Optional.ofNullable(kept.get(name(point, seed)))
                .filter(run -> !run.metrics().containsKey(RunState.UNHASHED));
    }

    /**
     * Appends a run.
     *
     * @param point the {@linkplain #keyOf key} of the point
     * @throws IOException if it cannot be written
     */
    public void keep(String point, RunSummary note) throws IOException {
        keep(point, note, ImmutableMap.of());
    }

    /** Appends a run with a JSON object that says more than its summary. {@link #details} returns the object. */
    public void keep(String point, RunSummary note, Map<String, ?> more) throws IOException {
        String name = name(point, note.seed());
        unparsed.remove(name);
        kept.put(name, note);
        ImmutableMap.Builder<String, Object> line =
                ImmutableMap.<String, Object>builder().put("run", name).putAll(note.json());
        if (!more.isEmpty()) {
            details.put(name, more);
            line.put("details", more);
        }
        append(StoredJournal.line(line.buildOrThrow()));
    }

    /** The JSON object that was kept beside the summary of a run, if there is one. */
    public Optional<Map<?, ?>> details(String point, Seed seed) {
        parse(name(point, seed));
        return Optional.ofNullable(details.get(name(point, seed)));
    }

    /** The key of a run: its seed, and the key of its point. */
    private static String name(String point, Seed seed) {
        return seed + " " + point;
    }

    /**
     * The key of a scenario with this text: a hash of everything that determines the results of its runs, except the
     * seed.
     */
    public static String keyOf(Scenario scenario, String definition) {
        String programs = ProgramVersion.of(scenario)
                .map(version -> JsonPrinter.line(version.json()))
                .orElse("");
        return Hashing.sha256()
                .hashString(scenario.stop() + "\n" + definition + programs, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 32);
    }

    private void append(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        lock.release();
        file.close();
    }
}
