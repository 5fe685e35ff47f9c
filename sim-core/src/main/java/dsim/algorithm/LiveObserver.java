package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.check.ReportObserver;
import dsim.document.Document;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Follows one live run. It sees every trace event; nodes of the run have their names there, such as `p1`, and other
/// programs their whole address.
@FunctionalInterface
public interface LiveObserver extends ReportObserver {

    /// A sentence that the user reads before the run.
    default Optional<String> note() {
        return Optional.empty();
    }

    /// A sentence about an event that only a live run prints, without a full stop, such as a server's line for a
    /// client.
    default Optional<String> sentenceAbout(TraceEvent event) {
        return Optional.empty();
    }

    /// Whether the run has reached its end. Asked after every event.
    default boolean isDone() {
        return false;
    }

    /// The progress of a run.
    ///
    /// @param share the part that is done, from 0 to 1; 0 for work without an end, which is shown on terminals only
    /// @param text what is shown to the user, such as `3.1 of 5.0 MB, 12.4 MB/s, 1 s left`
    record WorkDone(double share, String text) {}

    /// Returns the progress of the run, or nothing if it is unknown. Asked often.
    default Optional<WorkDone> progress() {
        return Optional.empty();
    }

    /// Why the run achieved nothing, if the remote endpoint was unreachable or refused: a sentence without a full stop,
    /// such as `no GCD at 127.0.0.1:23600: connection refused`. A hint may follow it. The command then exits with
    /// code 4. The time of a run may be over at any moment, so a client has a failure until it has its result.
    default Optional<String> failure() {
        return Optional.empty();
    }

    /// A setting such as `network=regtest` with which a run that has a [#failure] is made once more, because the remote
    /// endpoint has said what it needs. Only the second run is reported and recorded.
    default Optional<String> retryWith() {
        return Optional.empty();
    }

    @Override
    default ImmutableList<Section> sections() {
        return ImmutableList.of();
    }

    /// A report that replaces the one of the run, for commands that use the network to fetch something. Asked once,
    /// after a run without [#failure]. Its status decides the exit code.
    ///
    /// @param progress to be informed if it takes long
    default Optional<Document> report(ProgressListener progress) {
        return Optional.empty();
    }

    /// The [#report] in the replay of a recording. An observer whose report writes a file overrides this, and writes
    /// none.
    default Optional<Document> replayedReport(ProgressListener progress) {
        return report(progress);
    }
}
