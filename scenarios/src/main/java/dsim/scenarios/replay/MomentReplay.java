package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Status;
import dsim.document.Value;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.show.diagram.Moment;
import dsim.scenarios.show.diagram.MomentReport;
import dsim.scenarios.show.diagram.Opening;
import dsim.scenarios.storage.Results;
import dsim.scenarios.workspace.UsageException;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Replays one saved run up to an instant, and reports its state there.
public final class MomentReplay {

    /// The time that the user has asked for.
    private final long nanos;

    private final long lastNanos;
    private final Moment moment;

    /// A replay that is identical as far as its sentence says.
    public record Verified(RunResult run, String sentence) {}

    public MomentReplay(Scenario scenario, boolean isLive, long nanos) {
        this.nanos = nanos;
        this.lastNanos = RunText.lastInstantOf(nanos);
        this.moment = new Moment(scenario, isLive, lastNanos);
    }

    /// Replays a record. Returns nothing if the replay differs, because the state would be wrong.
    ///
    /// @param isWhole whether to go on after the instant, for a page whose reader can play on
    /// @param again the simulation of the record's scenario, which has not started
    public Optional<Verified> replay(RecordedRun run, boolean isWhole, SimulatedRun again) {
        if (run.stored().isModified()) {
            return Optional.empty();
        }
        run.stored().results().number(Results.Key.of("virtualNanos")).ifPresent(end -> requireBefore((long) end));
        VerifiedPrefix prefix = new VerifiedPrefix(run.record(), lastNanos);
        again.listener(moment).listener(prefix);
        RunResult finished = isWhole
                ? again.explain()
                : again.listener(new StopAfter(prefix::needed)).judge();
        boolean isIdentical = isWhole ? finished.digest().equals(run.record().digest()) : prefix.isIdentical();
        String sentence = "The replay is identical up to here: " + Numbers.grouped(prefix.events()) + " of "
                + Numbers.counted(run.record().marks().events(), "event") + " are verified.";
        return isIdentical ? Optional.of(new Verified(finished, sentence)) : Optional.empty();
    }

    /// Replays a recording. Its hash is at its end, so all of it is replayed.
    public Optional<Verified> replay(RecordingFile file, List<TraceSink> listeners)
            throws BrokenRecordException, IOException {
        ReplayedRecording replay =
                file.replay(Stream.concat(Stream.of(moment), listeners.stream()).toArray(TraceSink[]::new));
        requireBefore(replay.result().run().virtualNanos());
        String sentence = "The replay is identical: all " + Numbers.counted(replay.steps(), "step") + " of the "
                + (replay.brokenOff().isPresent() ? "truncated " : "") + "recording are verified.";
        return replay.isIdentical() ? Optional.of(new Verified(replay.result().run(), sentence)) : Optional.empty();
    }

    /// Reports round the end of a run, so the rounded time is accepted too.
    private void requireBefore(long endNanos) {
        if (nanos > endNanos && !RunText.time(nanos).equals(RunText.time(endNanos))) {
            throw new UsageException("--until " + Quantity.DURATION.text(nanos) + ": the saved run ends at "
                    + RunText.time(endNanos) + ", so choose an earlier time");
        }
    }

    /// Describes some nodes, or all nodes if the set is empty.
    public Document report(Verified verified, Set<String> nodes, Optional<SpaceTime> diagram) {
        RunResult result = verified.run();
        MomentReport state = new MomentReport(moment, result, nodes);
        List<Verdict> failed = failures(result);
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        diagram.ifPresent(player -> sections.add(Opening.at(player, Math.max(nanos, moment.lastEventNanos()))));
        sections.add(new Value.Fields(
                        () -> ImmutableMap.of("untilNanos", nanos, "failed", Lists.transform(failed, Verdict::name)))
                .asSection());
        sections.addAll(state.sections());
        failed.forEach(check -> sections.add(Answer.of(FailureAdvice.sentence(check))));
        sections.add(Answer.of(
                failed.isEmpty() && !result.scenario().claims().isEmpty() ? "No check has failed so far." : "",
                verified.sentence()));
        return new Document(
                result.scenario().name() + ", seed " + result.scenario().seed().text() + ": the state at "
                        + RunText.time(nanos),
                Status.NONE,
                "",
                sections.build(),
                Optional.of(state.data()),
                ImmutableList.of());
    }

    /// The checks that have failed for good by the instant. Before the end, that excludes all checks that judge the run
    /// as a whole.
    private List<Verdict> failures(RunResult result) {
        List<ExpectationSpec> claims = result.scenario().claims();
        return IntStream.range(0, result.verdicts().size())
                .filter(i -> lastNanos >= result.virtualNanos()
                        || i >= claims.size()
                        || claims.get(i) instanceof ExpectationSpec.Always
                        || claims.get(i).timeAllowed().isPresent())
                .mapToObj(result.verdicts()::get)
                .filter(verdict -> !verdict.holds() && Math.min(verdict.atNanos(), result.virtualNanos()) <= lastNanos)
                .toList();
    }
}
