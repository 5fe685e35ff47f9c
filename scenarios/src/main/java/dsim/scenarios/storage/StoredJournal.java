package dsim.scenarios.storage;

import com.google.common.collect.ImmutableMap;
import dsim.reports.print.JsonPrinter;
import dsim.reports.table.SavedText;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.storage.migration.RecordMigration;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// The file of a sweep's journal, of any release. Each line holds a checksum and a JSON object; the first names the
/// build. A journal may be larger than the memory, so it is read line by line.
public final class StoredJournal {

    private static final String FORMAT = "format";
    private static final String FINISHED = "finished";
    private static final int SUM_DIGITS = 8;

    /// The key of a run is the first member of its object, and contains no character that JSON escapes.
    private static final Pattern KEY = Pattern.compile("\"run\": ?\"([^\"]*)\"");

    private StoredJournal() {}

    /// The first line of a new journal.
    public static String head(Build build) {
        return line(ImmutableMap.<String, Object>builder()
                .put("journal", "dsim sweep")
                .put("code", build.release() + " " + build.fingerprint())
                .putAll(Origin.of(build).json(FORMAT))
                .buildOrThrow());
    }

    /// An object as a line, with its end.
    public static String line(Map<String, Object> json) {
        String text = JsonPrinter.line(json);
        return sum(text) + " " + text + "\n";
    }

    /// Whether a text begins as every journal does.
    public static boolean begins(String text) {
        return text.startsWith(" {\"journal\"", SUM_DIGITS);
    }

    /// Reads which build has written a journal, and leaves the stream open.
    ///
    /// @throws BrokenRecordException if its first line is damaged
    public static Origin origin(InputStream file) throws IOException, BrokenRecordException {
        BufferedReader reader = SavedText.lenientReader(file);
        Map<?, ?> head = Optional.ofNullable(reader.readLine())
                .filter(StoredJournal::isIntact)
                .flatMap(StoredJournal::object)
                .orElseThrow(() -> new BrokenRecordException("its first line is damaged"));
        return Origin.parse(RecordMigration.journalHead(head, runs(reader)), FORMAT);
    }

    /// The objects of all runs, without incomplete and damaged lines. They are read on demand.
    public static Stream<Map<?, ?>> runs(InputStream file) throws IOException {
        return runs(SavedText.lenientReader(file));
    }

    private static Stream<Map<?, ?>> runs(BufferedReader reader) {
        return reader.lines()
                .filter(StoredJournal::isRun)
                .map(StoredJournal::object)
                .filter(Optional::isPresent)
                .map(Optional::orElseThrow);
    }

    /// The line that says that a command with programs has finished.
    static String end(String command) {
        return line(ImmutableMap.of(FINISHED, command));
    }

    /// Concatenated journals repeat the first line. Neither that line nor the [#end] of a command is a run.
    static boolean isRun(String line) {
        return isIntact(line) && !begins(line) && !line.startsWith(" {\"" + FINISHED + "\"", SUM_DIGITS);
    }

    /// The object of a line; empty if the line contains no valid JSON.
    public static Optional<Map<?, ?>> object(String line) {
        try {
            return Optional.of(JsonReader.object(json(line)));
        } catch (BrokenRecordException _) {
            return Optional.empty();
        }
    }

    /// The key of the run in a line that this build wrote. The rest of the line is not parsed.
    public static Optional<String> keyIn(String line) {
        return KEY.matcher(line).results().findFirst().map(match -> match.group(1));
    }

    private static boolean isIntact(String line) {
        return line.startsWith(sum(json(line)));
    }

    private static String json(String line) {
        return line.substring(Math.min(line.length(), SUM_DIGITS + 1)).strip();
    }

    /// The checksum of a line is the CRC-32 of its JSON object, in eight hexadecimal digits.
    private static String sum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
