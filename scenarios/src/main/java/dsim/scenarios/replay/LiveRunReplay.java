package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.ProgressListener;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.SpaceTime;
import dsim.scenarios.live.recording.ObserverClock;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.live.report.LiveFigures;
import dsim.scenarios.live.report.LiveRunReport;
import dsim.scenarios.live.report.LiveSentences;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.storage.Correction;
import dsim.scenarios.storage.Origin;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replays a recording together with the observer of its live command, so that the replay gets the same report as the
/// live run.
public final class LiveRunReplay {

    private final RecordingFile file;
    private final ObserverClock clock;

    /// The observer of the command; empty for `live run`.
    private final Optional<LiveObserver> observer;

    /// Prepares the replay. The real clock is read only where a recording lacks the observer's readings.
    public LiveRunReplay(RecordingFile file, LongSupplier realNanos) {
        this.file = file;
        this.clock = new ObserverClock(realNanos);
        this.observer = RecordedMode.of(file.workspace(), file.header())
                .map(mode -> mode.observer(clock).orElse(_ -> {}));
    }

    /// The sentences that the live command has printed about its events.
    public LiveSentences sentences() {
        return new LiveSentences(file.header().plan(), observer.orElse(_ -> {}));
    }

    public ReplayedRecording run(List<TraceSink> listeners) throws BrokenRecordException, IOException {
        return file.replay(
                clock,
                () -> false,
                Stream.concat(observer.stream(), listeners.stream()).toArray(TraceSink[]::new));
    }

    /// The report of an identical replay.
    public Document report(
            ReplayedRecording replay,
            long wallMillis,
            Optional<SpaceTime> player,
            Optional<LiveFigures> figures,
            ProgressListener progress) {
        LiveRunReport report = LiveRunReport.of(replay, observer);
        Circumstances.Builder all = report.circumstances(file.workspace().call()::inSuggestionsOf, progress)
                .wallMillis(wallMillis)
                .diagram(player)
                .remark(facts(replay))
                .remark(answer(replay));
        figures.ifPresent(collector -> collector.addTo(all, replay.result().run()));
        return new RunReport(report.run(), all.build()).document();
    }

    private static Facts facts(ReplayedRecording replay) {
        ImmutableList.Builder<Facts.Fact> facts = ImmutableList.builder();
        Origin origin = replay.recording().origin();
        replay.brokenOff().ifPresent(where -> facts.add(Facts.fact("note", where)));
        facts.add(Facts.fact(
                "replay",
                "identical: " + Numbers.grouped(replay.steps()) + " steps with their recorded effects, by "
                        + RecordedRun.versions(origin)));
        String corrections = origin.corrections(replay.result().run().scenario()).stream()
                .filter(correction -> !correction.revision().changesEvents())
                .map(Correction::toString)
                .collect(Collectors.joining("; "));
        if (!corrections.isEmpty()) {
            facts.add(Facts.fact("corrected", corrections));
        }
        return Facts.topLevel(facts.build());
    }

    private static Answer answer(ReplayedRecording replay) {
        return Answer.of("The replay is identical: all " + Numbers.grouped(replay.steps())
                + " steps have their recorded effects.");
    }
}
