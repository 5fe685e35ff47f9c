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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The file of a sweep's journal, of any release. Each line holds a checksum and a JSON object; the first names the
 * build.
 *
 * @param lines the other lines, without incomplete and damaged lines. They are parsed only on demand, because a parsed
 *     line takes much more memory.
 */
public record StoredJournal(Origin origin, List<String> lines) {

    private static final String FORMAT = "format";
    private static final int SUM_DIGITS = 8;

    /** The key of a run is the first member of its object, and contains no character that JSON escapes. */
    private static final Pattern KEY = Pattern.compile("\"run\": ?\"([^\"]*)\"");

    /** The first line of a new journal. */
    public static String head(Build build) {
        return line(ImmutableMap.<String, Object>builder()
                .put("journal", "dsim sweep")
                .put("code", build.release() + " " + build.fingerprint())
                .putAll(Origin.of(build).json(FORMAT))
                .buildOrThrow());
    }

    /** An object as a line, with its end. */
    public static String line(Map<String, Object> json) {
        String text = JsonPrinter.line(json);
        return sum(text) + " " + text + "\n";
    }

    /** Whether a text begins as every journal does. */
    public static boolean begins(String text) {
        return text.startsWith(" {\"journal\"", SUM_DIGITS);
    }

    /**
     * Reads a journal line by line, and leaves the stream open.
     *
     * @throws BrokenRecordException if its first line is damaged
     */
    public static StoredJournal read(InputStream file) throws IOException, BrokenRecordException {
        BufferedReader reader = SavedText.lenientReader(file);
        Map<?, ?> head = Optional.ofNullable(reader.readLine())
                .filter(StoredJournal::isIntact)
                .flatMap(StoredJournal::object)
                .orElseThrow(() -> new BrokenRecordException("its first line is damaged"));
        List<String> lines = new ArrayList<>();
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            if (isIntact(line) && !begins(line)) { // concatenated journals repeat the first line
                lines.add(line);
            }
        }
        return new StoredJournal(Origin.parse(RecordMigration.journalHead(head, objects(lines)), FORMAT), lines);
    }

    /** The objects of the lines. */
    public Iterable<Map<?, ?>> runs() {
        return () -> objects(lines).iterator();
    }

    private static Stream<Map<?, ?>> objects(List<String> lines) {
        return lines.stream().map(StoredJournal::object).flatMap(Optional::stream);
    }

    /** The object of a line; empty if the line contains no valid JSON. */
    public static Optional<Map<?, ?>> object(String line) {
        try {
            return Optional.of(JsonReader.object(json(line)));
        } catch (BrokenRecordException e) {
            return Optional.empty();
        }
    }

    /** The key of the run in a line that this build wrote. The rest of the line is not parsed. */
    public static Optional<String> keyIn(String line) {
        return KEY.matcher(line).results().findFirst().map(match -> match.group(1));
    }

    private static boolean isIntact(String line) {
        return line.startsWith(sum(json(line)));
    }

    private static String json(String line) {
        return line.substring(Math.min(line.length(), SUM_DIGITS + 1)).strip();
    }

    /** The checksum of a line is the CRC-32 of its JSON object, in eight hexadecimal digits. */
    private static String sum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
