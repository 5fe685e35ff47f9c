package dsim.scenarios.live.recording;

import dsim.reports.print.JsonPrinter;
import dsim.reports.table.SavedText;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Map;
import java.util.Optional;

/// Reads the lines of a recording. The last line is incomplete if the process died while writing it.
final class RecordLines {

    /// The length limit of a line in characters.
    private static final int LONGEST = 1 << 26;

    private final Reader text;
    private final char[] buffer = new char[1 << 16];
    private final LineHash hash = new LineHash();

    /// The hash of the lines after they have been printed again, so that other spacing within them does not count.
    private final LineHash hashOfValues = new LineHash();

    private int from;
    private int to;
    private int number;
    private int lastNumber;
    private boolean lacksEnd;
    private boolean isTorn;

    RecordLines(Reader text) {
        this.text = text;
    }

    /// The number of the last line read, from 1.
    int number() {
        return number;
    }

    /// Whether the text ends exactly with the line end of the last line that was read. Read no line afterwards.
    boolean isAtEnd() throws IOException {
        return !lacksEnd && from == to && text.read() < 0;
    }

    /// Reads the first line, which is required.
    Map<?, ?> first() throws BrokenRecordException, IOException {
        return next().orElseThrow(() -> new BrokenRecordException("the first line is incomplete"));
    }

    /// Reads the next line; empty if it is missing or incomplete.
    Optional<Map<?, ?>> next() throws BrokenRecordException, IOException {
        Optional<String> line = line();
        if (line.isEmpty()) {
            return Optional.empty();
        }
        try {
            Map<?, ?> object = JsonReader.object(line.get());
            hashOfValues.add(JsonPrinter.line(object));
            return Optional.of(object);
        } catch (BrokenRecordException e) {
            if (lacksEnd) {
                isTorn = true;
                return Optional.empty();
            }
            throw new BrokenRecordException("line " + number + ": " + e.getMessage());
        }
    }

    /// The next line that is not blank, without what Git and editors add to it.
    private Optional<String> line() throws BrokenRecordException, IOException {
        while (!lacksEnd) {
            String line = SavedText.unmarked(rawLine()).strip();
            if (!line.isEmpty()) {
                hash.add(line);
                lastNumber = number;
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    /// The characters up to the next line end, or up to the end of the text.
    private String rawLine() throws BrokenRecordException, IOException {
        StringBuilder line = new StringBuilder();
        number++;
        while (true) {
            if (from == to) {
                from = 0;
                to = Math.max(0, text.read(buffer));
                if (to == 0) {
                    lacksEnd = true;
                    return line.toString();
                }
            }
            int end = from;
            while (end < to && buffer[end] != '\n') {
                end++;
            }
            line.append(buffer, from, end - from);
            from = end;
            if (line.length() > LONGEST) {
                throw new BrokenRecordException("line " + number + " has more than " + LONGEST + " characters");
            }
            if (from < to) {
                from++;
                return line.toString();
            }
        }
    }

    /// Whether the last line carries the hash of all lines.
    boolean areIntact(Map<?, ?> last, boolean isHashRequired) {
        return hash.isIn(last, isHashRequired) || hashOfValues.isIn(last, isHashRequired);
    }

    /// A sentence on where the recording is truncated.
    String brokenOff() {
        return isTorn
                ? "the recording is truncated in line " + number + ", which was ignored"
                : "the recording is truncated after line " + lastNumber;
    }
}
