package dsim.scenarios.cli.option;

import dsim.scenarios.live.Recording;
import dsim.scenarios.stored.StoredJournal;
import dsim.scenarios.yaml.FileBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes records, recordings and journals by the fields with which their formats begin. */
public final class StoredRuns {

    private static final int BEGINNING_BYTES = 1 << 10;

    /** A record in any format, or its event log. An editor may have added a byte order mark. */
    private static final Pattern RECORD =
            Pattern.compile("(?s).{0,3}\\{\\s*((\"format\": ?[0-9]+,\\s*)?\"dsim\":|\"event\": 1,\"at\":)");

    private StoredRuns() {}

    public static boolean isStoredRun(Path file) throws IOException {
        String text = new String(FileBytes.upTo(BEGINNING_BYTES, file), StandardCharsets.ISO_8859_1);
        return RECORD.matcher(text).lookingAt() || text.startsWith(Recording.BEGINNING) || StoredJournal.begins(text);
    }
}
