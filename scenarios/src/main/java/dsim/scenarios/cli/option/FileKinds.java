package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.live.Recording;
import dsim.scenarios.stored.StoredJournal;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the files that dsim has written by their first bytes. A file that is not recognized counts as the user's own work. */
final class FileKinds {

    /** The number of bytes that decide. The header of a sweep's CSV file has a column for each metric. */
    static final int BEGINNING = 1 << 16;

    private static final String EXTENT = "[0-9,]+ of [0-9,]+ messages";

    /** The formats in which dsim leaves a mark. Scenarios are missing on purpose, because users go on to edit them. */
    private static final ImmutableList<Pattern> OUTPUTS = Stream.of(
                    "<!DOCTYPE html>.{0,300}default-src 'none'; style-src 'unsafe-inline'",
                    "<svg [^>]*class='drawing'",
                    "sequenceDiagram\n +%% " + EXTENT,
                    "<\\?xml.{0,200}<!-- " + EXTENT,
                    "<\\?xml.{0,500}<key id=\"key1\" for=\"node\" attr.name=\"degree\"",
                    "\\{\"displayTimeUnit\".{0,50}" + EXTENT,
                    "\n\r\r\n.{0,500}: " + EXTENT, // pcapng
                    Pattern.quote("(?<host>\\S*) (?<clock>\\{.*\\})\\n(?<event>.*)\n\n")) // ShiViz
            .map(beginning -> Pattern.compile(beginning, Pattern.DOTALL))
            .collect(ImmutableList.toImmutableList());

    /** A record in any format, or its event log. An editor may have added a byte order mark. */
    private static final Pattern RECORD =
            Pattern.compile("(?s).{0,3}\\{\\s*((\"format\": ?[0-9]+,\\s*)?\"dsim\":|\"event\": 1,\"at\":)");

    private FileKinds() {}

    /** Whether a file is a record, a recording or a journal. */
    static boolean isStoredRun(byte[] file) {
        String text = beginning(file);
        return RECORD.matcher(text).lookingAt() || text.startsWith(Recording.BEGINNING) || StoredJournal.begins(text);
    }

    /** Whether a file is plainly an earlier output of the same kind as a new output. */
    static boolean isEarlierOutput(byte[] file, byte[] output) {
        String before = beginning(file);
        String now = beginning(output);
        String header = now.substring(0, now.indexOf('\n') + 1);
        boolean isCsv = header.endsWith("\r\n");
        return isCsv
                ? before.startsWith(header)
                : OUTPUTS.stream()
                        .anyMatch(kind -> kind.matcher(now).lookingAt()
                                && kind.matcher(before).lookingAt());
    }

    private static String beginning(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, BEGINNING), StandardCharsets.ISO_8859_1);
    }
}
