package dsim.scenarios.run.record;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.text.EventText;
import dsim.trace.Digest.Checkpoints;
import dsim.trace.MessageIdentity;
import dsim.trace.MessagesInFlight;
import java.io.IOException;
import java.util.Optional;

/// The comparison of a recorded run with its replay.
///
/// @param again the result of the replay
/// @param difference the first difference between the runs, if any
/// @param logDifference the first difference between the recorded event log and the replay, if any
public record Replay(
        RunRecord record, RunResult again, Optional<Difference> difference, Optional<Difference> logDifference) {

    /// The number of events shown before the first difference.
    static final int CONTEXT = 3;

    /// The position of the first difference between two runs.
    ///
    /// @param after the number of equal events at the beginning
    /// @param upTo the latest possible number of the first different event; equal to `after` if no event differs
    /// @param recorded the recorded events around the difference; empty without a log
    /// @param again the replayed events around the difference
    public record Difference(long after, long upTo, ImmutableList<String> recorded, ImmutableList<String> again) {}

    /// The first field of the record that differs from the replay although all events are equal. Such a record was
    /// edited.
    ///
    /// @param text the content of the record file
    /// @throws BrokenRecordException if the record is invalid
    public Optional<String> changedField(String text) throws BrokenRecordException {
        return RunRecord.differingField(text, RunRecord.of(record.plan(), again).text(again, 0));
    }

    /// Compares a record with its finished replay, whose events `log` has followed.
    public static Replay of(RunRecord record, RunResult again, LogComparison log) throws IOException {
        Optional<Difference> byLog = log.difference();
        return again.digest().equals(record.digest())
                ? new Replay(record, again, Optional.empty(), byLog)
                : new Replay(record, again, byLog.or(() -> Optional.of(byMarks(record.marks(), again))), byLog);
    }

    private static Difference byMarks(Checkpoints recorded, RunResult again) {
        Checkpoints.Span span = recorded.firstDifference(again.marks());
        MessagesInFlight messages = new MessagesInFlight();
        ImmutableList.Builder<String> events = ImmutableList.builder();
        ScenarioRun.of(again.scenario(), event -> {
            Optional<MessageIdentity> message = messages.next(event);
            if (event.index() > span.after() - CONTEXT && event.index() <= Math.min(span.upTo(), span.after() + 1)) {
                events.add(EventText.columns(event, message));
            }
        });
        return new Difference(span.after(), span.upTo(), ImmutableList.of(), events.build());
    }
}
