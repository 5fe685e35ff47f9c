package dsim.scenarios.storage;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.common.io.FileBackedOutputStream;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.reports.print.JsonPrinter;
import dsim.reports.table.SavedText;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.SeedList;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// An append-only file of the finished runs of a sweep. A sweep that was interrupted resumes from it. Each line holds a
/// checksum and a JSON object with the key and the summary of one run. Incomplete and damaged lines are ignored. Not
/// thread-safe. Only one process can open the file at a time.
///
/// The key of a run is its seed and a hash of the resolved scenario and its programs. Runs of an edited scenario are
/// therefore not reused. The first line identifies the build of the program; another build leaves the file as it is.
/// Journals of one build can be concatenated.
///
/// A program also depends on what no hash covers, such as the installed packages. So runs of programs serve only to
/// continue an interrupted command: their keys name that command, and [#finish] withdraws them.
public final class Journal implements Closeable {

    private static final int CHUNK_BYTES = 1 << 16;

    /// The place of a line in the file, in bytes.
    private record Span(long start, int length) {}

    private final FileChannel file;
    private final FileLock lock;

    /// The latest line of each run, by the key of the run. The lines themselves stay on the disk.
    private final Map<String, Span> lines = new HashMap<>();

    /// The hash of the command that has opened the journal.
    private final String command;

    private volatile boolean hasPrograms;

    private Journal(FileChannel file, FileLock lock, List<String> arguments) {
        this.command = hash(String.join("\0", arguments));
        this.file = file;
        this.lock = lock;
    }

    /// Another process has the journal open.
    public static final class BusyException extends IOException {

        private static final long serialVersionUID = 1;

        private BusyException(Path path) {
            super("another sweep uses " + path);
        }
    }

    /// The file is not a journal of this build. The message completes a sentence that begins with its name.
    public static final class ForeignException extends IOException {

        private static final long serialVersionUID = 1;

        private ForeignException(String message) {
            super(message);
        }
    }

    /// Opens a journal, or creates it.
    ///
    /// @param build this program
    /// @param arguments the words of the command that choose its runs
    /// @param anew whether to discard existing runs of this build
    /// @throws ForeignException if the file has other content
    /// @throws BusyException if the journal is already open, in this process or another
    /// @throws IOException if it cannot be read or written
    public static Journal open(Path path, Build build, List<String> arguments, boolean anew) throws IOException {
        Path folder = path.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        if (Files.isRegularFile(path) && !Files.isWritable(path)) {
            try (FileChannel readOnly = FileChannel.open(path)) {
                isBegunBy(build, readOnly); // recognizes another build's journal, which need not be writable
            }
        }
        FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            FileLock lock = file.tryLock();
            if (lock == null) {
                throw new BusyException(path);
            }
            Journal journal = new Journal(file, lock, arguments);
            journal.begin(build, anew);
            return journal;
        } catch (OverlappingFileLockException _) {
            file.close();
            throw new BusyException(path);
        } catch (UncheckedIOException e) {
            file.close();
            throw Objects.requireNonNull(e.getCause());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Closing the stream would close the file.
    private static InputStream from(FileChannel file, long position) throws IOException {
        return Channels.newInputStream(file.position(position));
    }

    /// Whether the file has its whole first line.
    ///
    /// @throws ForeignException if it is no journal of this build
    private static boolean isBegunBy(Build build, FileChannel file) throws IOException {
        String head = StoredJournal.head(build);
        if (file.size() <= head.length()
                && head.startsWith(SavedText.decodeLenient(from(file, 0).readAllBytes()))) {
            return false; // new, or killed while it wrote the first line
        }
        try {
            Origin origin = StoredJournal.origin(from(file, 0));
            if (origin.isLaterThan(build)) {
                throw new ForeignException("was written by a later release (" + origin + ")");
            } else if (!origin.build().equals(build)) {
                long runs = SavedText.lenientReader(from(file, 0))
                        .lines()
                        .skip(1)
                        .filter(StoredJournal::isRun)
                        .count();
                throw new ForeignException(
                        "has " + Numbers.counted(runs, "run") + " of another build (" + origin + ")");
            }
            return true;
        } catch (BrokenRecordException e) {
            throw new ForeignException("names no build (" + e.getMessage() + ")");
        }
    }

    private void begin(Build build, boolean anew) throws IOException {
        if (!isBegunBy(build, file) || anew) {
            file.truncate(0);
            append(StoredJournal.head(build));
            return;
        }
        if (!StoredJournal.begins(new String(from(file, 0).readNBytes(CHUNK_BYTES), StandardCharsets.UTF_8))) {
            convertToUtf8();
        }
        if (from(file, file.size() - 1).read() != '\n') {
            append("\n"); // the last line is incomplete
        }
        findLines();
    }

    /// An editor may have saved the file in another encoding.
    private void convertToUtf8() throws IOException {
        FileBackedOutputStream converted = new FileBackedOutputStream(CHUNK_BYTES);
        try (Writer writer = new OutputStreamWriter(converted, StandardCharsets.UTF_8)) {
            SavedText.lenientReader(from(file, 0)).transferTo(writer);
            writer.flush();
            converted.asByteSource().copyTo(Channels.newOutputStream(file.truncate(0)));
        } finally {
            converted.reset();
        }
    }

    private void findLines() throws IOException {
        InputStream content = from(file, 0);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long start = 0;
        for (byte[] chunk = content.readNBytes(CHUNK_BYTES);
                chunk.length > 0;
                chunk = content.readNBytes(CHUNK_BYTES)) {
            int rest = 0;
            for (int i = 0; i < chunk.length; i++) {
                if (chunk[i] == '\n') {
                    line.write(chunk, rest, i + 1 - rest);
                    note(line.toString(StandardCharsets.UTF_8), new Span(start, line.size()));
                    start += line.size();
                    line.reset();
                    rest = i + 1;
                }
            }
            line.write(chunk, rest, chunk.length - rest);
        }
    }

    private void note(String line, Span span) {
        if (StoredJournal.isRun(line)) {
            StoredJournal.keyIn(line).ifPresent(key -> lines.put(key, span));
        } else if (line.strip().equals(StoredJournal.end(command).strip())) {
            lines.keySet().removeIf(key -> key.endsWith(" " + command));
        }
    }

    private Optional<Map<?, ?>> read(String point, Seed seed) {
        Span span = lines.get(name(point, seed));
        if (span == null) {
            return Optional.empty();
        }
        try {
            return StoredJournal.object(
                    new String(from(file, span.start).readNBytes(span.length), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The number of runs with these seeds that the journal holds for the [keys][#keyOf] of some points.
    public long count(Stream<String> points, SeedList seeds) {
        return lines.isEmpty()
                ? 0
                : points.mapToLong(point -> LongStream.range(0, seeds.size())
                                .filter(index -> find(point, seeds.get(index)).isPresent())
                                .count())
                        .sum();
    }

    /// The summary of a run; empty if the journal does not hold it.
    ///
    /// @param point the [key][#keyOf] of the point
    public Optional<RunSummary> find(String point, Seed seed) {
        Optional<Map<?, ?>> stored = read(point, seed);
        try {
            return stored.isEmpty() ? Optional.empty() : Optional.of(RunSummary.parse(stored.get()));
        } catch (BrokenRecordException _) {
            return Optional.empty(); // it will be run again
        }
    }

    /// Appends a run.
    ///
    /// @param point the [key][#keyOf] of the point
    /// @param more a JSON object that says more than the summary; [#details] returns it
    /// @throws IOException if the run cannot be written
    public void keep(String point, RunSummary note, Map<String, ?> more) throws IOException {
        String name = name(point, note.seed());
        ImmutableMap.Builder<String, Object> line =
                ImmutableMap.<String, Object>builder().put("run", name).putAll(note.json());
        if (!more.isEmpty()) {
            line.put("details", more);
        }
        lines.put(name, append(StoredJournal.line(line.buildOrThrow())));
    }

    /// The JSON object that was kept beside the summary of a run, if there is one.
    public Optional<Map<?, ?>> details(String point, Seed seed) {
        return read(point, seed).map(run -> run.get("details") instanceof Map<?, ?> object ? object : null);
    }

    /// The key of a run: its seed, and the key of its point.
    private static String name(String point, Seed seed) {
        return seed + " " + point;
    }

    /// The key of a scenario with this text: a hash of the text and of the programs' files. Thread safe.
    public String keyOf(Scenario scenario, String definition) {
        String text = scenario.stop() + "\n" + definition;
        Optional<ProgramVersion> programs = ProgramVersion.of(scenario);
        if (programs.isEmpty()) {
            return hash(text);
        }
        hasPrograms = true;
        return hash(text + JsonPrinter.line(programs.get().json())) + " " + command;
    }

    private static String hash(String text) {
        return Hashing.sha256()
                .hashString(text, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 32);
    }

    /// Notes that the command has finished, so that no later command reuses its runs of programs.
    public void finish() throws IOException {
        if (hasPrograms) {
            append(StoredJournal.end(command));
        }
    }

    private Span append(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        long start = file.size();
        while (bytes.hasRemaining()) {
            file.write(bytes, start + bytes.position());
        }
        return new Span(start, bytes.limit());
    }

    @Override
    public void close() throws IOException {
        lock.release();
        file.close();
    }
}
