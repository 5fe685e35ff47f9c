package dsim.scenarios.live;

import dsim.live.Input;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.stored.Build;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Recognizes the recording of a run that has ended without hearing from anybody. The next attempt may replace such a recording. */
public final class FailedAttempt {

    private FailedAttempt() {}

    /** Whether a file contains a failed attempt at the same command or scenario. An unfinished recording may still be in use. */
    public static boolean isIn(Path file, LivePlan plan, Build reader) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Reader text = Files.newBufferedReader(file)) {
            RecordLines lines = new RecordLines(text);
            return Recording.parse(lines.first(), reader).plan().name().equals(plan.name()) && endsWithoutData(lines);
        } catch (BrokenRecordException | IOException e) {
            return false;
        }
    }

    private static boolean endsWithoutData(RecordLines lines) throws BrokenRecordException, IOException {
        for (Optional<Map<?, ?>> line = lines.next(); line.isPresent(); line = lines.next()) {
            if (line.get().containsKey("ended")) {
                return lines.next().isEmpty();
            } else if (!needsNobody(StepJson.read(line.get()).input())) {
                return false;
            }
        }
        return false;
    }

    private static boolean needsNobody(Input input) {
        return input instanceof Input.Start
                || input instanceof Input.Timer
                || input instanceof Input.Stored
                || input instanceof Input.Unsent
                || input instanceof Input.Ended;
    }
}
