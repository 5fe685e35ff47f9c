package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// Follows a sweep in another process by its journal. Its lines of progress are no cue, because time decides on them.
public final class Journals {

    private static final long LOOK_EVERY_MILLIS = 5;

    private Journals() {}

    /// Waits until the journal of a scenario has more than some lines. Fails if the sweep ends first.
    public static void awaitLines(Process sweep, Path directory, String scenario, long lines)
            throws IOException, InterruptedException {
        while (lines(directory, scenario) <= lines) {
            assertFalse(sweep.waitFor(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS), "the sweep has ended");
        }
    }

    /// The number of lines in the journal of a scenario, which grows with each finished run.
    public static long lines(Path directory, String scenario) throws IOException {
        Path file = directory.resolve("dsim-sweeps").resolve(scenario + ".jsonl");
        return Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).lines().count()
                : 0;
    }
}
