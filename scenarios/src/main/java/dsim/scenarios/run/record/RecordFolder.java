package dsim.scenarios.run.record;

import com.google.common.collect.Iterators;
import com.google.common.io.MoreFiles;
import dsim.reports.table.SavedText;
import dsim.scenarios.registry.NodeSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The directory with the record of one run: `run.json`, a copy of each Java file that the nodes run, and optionally
/// `events.jsonl`. Files are written atomically.
///
/// @param directory the directory, which need not exist
public record RecordFolder(Path directory) {

    /// The file name of the record.
    public static final String RUN = "run.json";

    /// The file name of the event log, with a JSON object per line.
    public static final String EVENTS = "events.jsonl";

    /// The suffix of temporary files.
    static final String HALF = ".half";

    private static final Pattern HALF_NAME = Pattern.compile(".*\\.([0-9]{1,18})" + Pattern.quote(HALF));

    private static final Pattern TIMED_FIELD = Pattern.compile("\"wallMillis\": [0-9]+,|\"sha256\": \"[0-9a-f]*\"");

    private static final AtomicLong HALVES = new AtomicLong();

    /// The first of `name`, `name-2`, `name-3`, ... that is free or already holds the same record.
    ///
    /// @throws IOException if the directories cannot be read
    public static RecordFolder forRun(Path parent, String name, String record) throws IOException {
        RecordFolder folder = new RecordFolder(parent.resolve(name));
        for (int number = 2; !folder.isFree() && !folder.keeps(record); number++) {
            folder = new RecordFolder(parent.resolve(name + "-" + number));
        }
        return folder;
    }

    /// Whether the directory is missing or empty. Temporary files of killed processes are ignored.
    ///
    /// @throws IOException if the path cannot be read or is not a directory
    public boolean isFree() throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> content = Files.list(directory)) {
            return content.allMatch(each -> each.toString().endsWith(HALF));
        }
    }

    /// Whether the directory holds the same record, apart from the duration of the run.
    ///
    /// @param record the text of a record
    public boolean keeps(String record) throws IOException {
        Path file = directory.resolve(RUN);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        // A record can be large, but different records differ within their first lines.
        try (BufferedReader stored =
                MoreFiles.asCharSource(file, StandardCharsets.UTF_8).openBufferedStream()) {
            return Iterators.elementsEqual(timeless(stored.lines()), timeless(record.lines()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /// The lines that do not depend on the duration of the run, without the changes that Git and editors make to a
    /// text.
    private static Iterator<String> timeless(Stream<String> record) {
        return record.map(line -> SavedText.unmarked(line).strip())
                .filter(line -> !line.isEmpty() && !TIMED_FIELD.matcher(line).matches())
                .iterator();
    }

    /// The path of the event log, if it exists.
    public Optional<Path> events() {
        return Optional.of(directory.resolve(EVENTS)).filter(Files::isRegularFile);
    }

    /// Creates a new event log.
    public EventFile newEvents() throws IOException {
        removeAbandoned();
        return new EventFile(directory);
    }

    /// A temporary name of a file that no other thread or process uses.
    static Path half(Path directory, String name) {
        return directory.resolve(name + "." + HALVES.incrementAndGet() + "."
                + ProcessHandle.current().pid() + HALF);
    }

    /// Deletes temporary files of killed processes.
    private void removeAbandoned() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> halves = Files.newDirectoryStream(directory, "*" + HALF)) {
            for (Path each : halves) {
                Matcher name = HALF_NAME.matcher(each.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    /// Writes the record unless the directory has one. Of several processes that try at once, exactly one succeeds.
    ///
    /// @return whether the record was written
    public boolean writeIfAbsent(String record) throws IOException {
        Files.createDirectories(directory);
        removeAbandoned();
        return writeIfAbsent(RUN, record);
    }

    /// Writes the copy of a Java file beside the record, unless the directory has a file of that name.
    public void copyIfAbsent(NodeSource source) throws IOException {
        writeIfAbsent(source.fileName(), source.text());
    }

    private boolean writeIfAbsent(String name, String text) throws IOException {
        Path half = half(directory, name);
        try {
            Files.writeString(half, text, StandardCharsets.UTF_8);
            publish(half, directory.resolve(name));
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        } finally {
            Files.deleteIfExists(half);
        }
    }

    /// Unlike a move, a link fails if its name is taken. Where the file system has no links, an empty file takes the
    /// name.
    private static void publish(Path half, Path whole) throws IOException {
        try {
            Files.createLink(whole, half);
        } catch (UnsupportedOperationException | FileSystemException _) {
            Files.move(half, Files.createFile(whole), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
