package dsim.scenarios.live.recording;

import dsim.live.Input;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.storage.Build;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Recognizes the recording of a run that has ended without hearing from anybody. The next attempt may replace such a
/// recording.
public final class FailedAttempt {

    private FailedAttempt() {}

    /// Whether a file contains a failed attempt at the same command or scenario. An unfinished recording may still be
    /// in use, and an edited recording contains the user's work.
    ///
    /// A scenario may be complete without any message. So its run counts as a failed attempt only if it has nodes in
    /// other processes, or if one of its calls has failed.
    ///
    /// @param isOfCommand whether a recording comes from an algorithm's command, and not from `live run`
    public static boolean isIn(Path file, LivePlan plan, Build reader, Predicate<Recording> isOfCommand) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Reader text = Files.newBufferedReader(file)) {
            RecordLines lines = new RecordLines(text);
            Recording header = Recording.parse(lines.first(), reader);
            return header.plan().name().equals(plan.name())
                    && endsWithoutData(
                            lines,
                            isOfCommand.test(header)
                                    || header.plan().placement().isPresent());
        } catch (BrokenRecordException | IOException _) {
            return false;
        }
    }

    private static boolean endsWithoutData(RecordLines lines, boolean needsOthers)
            throws BrokenRecordException, IOException {
        boolean hasFailedCall = false;
        for (Optional<Map<?, ?>> line = lines.next(); line.isPresent(); line = lines.next()) {
            if (line.get().containsKey("ended")) {
                return (needsOthers || hasFailedCall)
                        && lines.areIntact(line.get(), /* isHashRequired= */ true)
                        && lines.isAtEnd();
            }
            Input input = StepJson.read(line.get()).input();
            if (input instanceof Input.Unsent || input instanceof Input.Ended) {
                hasFailedCall = true;
            } else if (!(input instanceof Input.Start
                    || input instanceof Input.Connected
                    || input instanceof Input.Timer
                    || input instanceof Input.Stored)) {
                return false;
            }
        }
        return false;
    }
}
