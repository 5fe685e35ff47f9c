package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.LogComparison;
import dsim.scenarios.run.record.RecordFolder;
import dsim.scenarios.run.record.Replay;
import dsim.scenarios.storage.Correction;
import dsim.scenarios.storage.Results;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/// A record together with the result of its replay.
///
/// @param replay the comparison of the two runs
public record Verification(RecordedRun run, Replay replay) {

    /// Replays a record by executing `again`, a simulation of the record's scenario that has not started.
    public static Verification of(RecordedRun run, SimulatedRun again) throws IOException {
        try (LogComparison log =
                new LogComparison(run.log(), run.stored().origin().sameEvent())) {
            return new Verification(
                    run, Replay.of(run.record(), again.listener(log).explain(), log));
        }
    }

    /// The proof that the record was modified, if there is one: its hash is wrong, or the build that it names gets
    /// other results from the same events.
    public Optional<String> modification() throws BrokenRecordException {
        boolean isModified = run.stored().isModified();
        if (replay.difference().isPresent()) {
            return isModified ? Optional.of("the record was modified, and the run differs from it") : Optional.empty();
        }
        Optional<String> proof = Optional.empty();
        if (run.isOfThisBuild()) {
            proof = replay.changedField(run.stored().text())
                    .map(Verification::different)
                    .or(this::changedLog);
        } else if (isModified) {
            proof = changedResult();
        }
        return proof.map(what -> what + ": the record was modified")
                .or(() -> isModified ? Optional.of("the text of the record was modified") : Optional.empty())
                .map(Verification::despiteSameEvents);
    }

    /// How the replay differs from the record; empty if it is identical, apart from corrected and added results.
    public Optional<String> difference() {
        return replay.difference()
                .map(difference -> "the run differs after event " + difference.after())
                .or(() -> changedResult().or(this::changedLog).map(Verification::despiteSameEvents));
    }

    /// The corrections that give other results from the same events, each with the old and new values.
    public ImmutableList<String> correctedResults() {
        Results stored = run.stored().results();
        Results now = Results.of(replay.again());
        ImmutableList.Builder<String> corrected = ImmutableList.builder();
        for (Correction correction : run.corrections()) {
            String values = stored.explainedIn(now, correction).stream()
                    .map(key -> key + " was " + JsonPrinter.line(stored.get(key)) + " and is "
                            + JsonPrinter.line(now.get(key)))
                    .collect(Collectors.joining(", "));
            if (!values.isEmpty()) {
                corrected.add(correction + " (" + values + ")");
            }
        }
        return corrected.build();
    }

    private Optional<String> changedResult() {
        return run.stored().results().unexplainedIn(Results.of(replay.again()), run.corrections()).stream()
                .findFirst()
                .map(Results.Key::toString)
                .or(() -> run.record().marks().equals(replay.again().marks()) ? Optional.empty() : Optional.of("marks"))
                .map(Verification::different);
    }

    private Optional<String> changedLog() {
        return replay.logDifference()
                .map(difference -> "line " + difference.upTo() + " of " + RecordFolder.EVENTS + " differs");
    }

    private static String different(String field) {
        return "a different '" + field + "'";
    }

    private static String despiteSameEvents(String what) {
        return "the replay has the same events, but " + what;
    }
}
