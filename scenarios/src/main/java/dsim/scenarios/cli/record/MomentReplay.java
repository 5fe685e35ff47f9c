package dsim.scenarios.cli.record;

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
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Progress;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.diagram.EventFilter;
import dsim.scenarios.diagram.Moment;
import dsim.scenarios.diagram.MomentReport;
import dsim.scenarios.diagram.Opening;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.live.LiveReplayRun;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.stored.Results;
import dsim.scenarios.workspace.UsageException;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** {@code replay --until}: replays one saved run up to an instant, and shows its state there. */
public final class MomentReplay {

    private final Console console;
    private final ReportOptions files;
    private final NarrationOptions story;
    private final String until;
    private final long nanos;

    /** A replay that is identical as far as its sentence says. */
    private record Verified(RunResult result, String sentence) {}

    private interface Replayer {

        /** Returns nothing if the replay differs from the saved run. */
        Optional<Verified> replay(List<TraceSink> sinks, Interruption interruption)
                throws BrokenRecordException, IOException;
    }

    public MomentReplay(Console console, ReportOptions files, NarrationOptions story, String until) {
        this.console = console;
        this.files = files;
        this.story = story;
        this.until = until;
        this.nanos = OptionValues.value("--until", ValueTypes.DURATION, until).toNanos();
    }

    /** Shows a record, and returns the exit code. If the replay differs, it prints and returns nothing, because the state would be wrong. */
    public OptionalInt ofRecord(RecordedRun run, DebugOption debug) throws BrokenRecordException, IOException {
        if (run.stored().isModified()) {
            return OptionalInt.empty();
        }
        run.stored().results().number(Results.Key.of("virtualNanos")).ifPresent(end -> requireBefore((long) end));
        return show(run.scenario(), false, (sinks, interruption) -> {
            VerifiedPrefix prefix = new VerifiedPrefix(run.record(), nanos);
            sinks.add(prefix);
            debug.open(console, run.scenario(), interruption).ifPresent(sinks::add);
            if (!files.hasPage()) { // the reader of a page can play on
                sinks.add(new StopAfter(prefix::needed));
            }
            TraceSink[] all = sinks.toArray(TraceSink[]::new);
            RunResult result =
                    files.hasPage() ? ScenarioRun.of(run.scenario(), all) : ScenarioRun.judge(run.scenario(), all);
            boolean isIdentical =
                    files.hasPage() ? result.digest().equals(run.record().digest()) : prefix.isIdentical();
            String sentence = "The replay is identical up to here: " + Numbers.grouped(prefix.events()) + " of "
                    + Numbers.counted(run.record().marks().events(), "event") + " are verified.";
            return isIdentical ? Optional.of(new Verified(result, sentence)) : Optional.empty();
        });
    }

    /** Like {@link #ofRecord}, for a live run. A recording has its hash at its end, so all of it is replayed. */
    public OptionalInt ofRecording(Path file) throws BrokenRecordException, IOException {
        return show(RecordingReplay.scenario(console, file), true, (sinks, interruption) -> {
            LiveReplayRun replay = RecordingReplay.run(console, file, sinks.toArray(TraceSink[]::new));
            requireBefore(replay.result().run().virtualNanos());
            String sentence = "The replay is identical: all " + Numbers.counted(replay.steps(), "step") + " of the "
                    + (replay.brokenOff().isPresent() ? "truncated " : "") + "recording are verified.";
            return replay.isIdentical()
                    ? Optional.of(new Verified(replay.result().run(), sentence))
                    : Optional.empty();
        });
    }

    /** Reports round the end of a run, so the rounded time is accepted too. */
    private void requireBefore(long endNanos) {
        if (nanos > endNanos && !RunReport.time(nanos).equals(RunReport.time(endNanos))) {
            throw new UsageException("--until " + until + ": the saved run ends at " + RunReport.time(endNanos)
                    + ", so choose an earlier time");
        }
    }

    private OptionalInt show(Scenario scenario, boolean isLive, Replayer replayer)
            throws BrokenRecordException, IOException {
        Set<String> nodes = story.nodes(scenario);
        Moment moment = new Moment(scenario, isLive, nanos);
        Optional<SpaceTimeRecorder> page = files.page()
                .map(any -> SpaceTimeRecorder.of(EventFilter.ALL, isLive).narrating(scenario));
        try (Interruption interruption = new Interruption(console);
                HeldNarration narration = new HeldNarration(console)) {
            Optional<Verified> verified;
            try (Progress progress = new Progress(console)) {
                List<TraceSink> sinks = Lists.newArrayList(moment, interruption, progress);
                page.ifPresent(sinks::add);
                if (story.isAsked() && !files.isJson()) {
                    sinks.add(narration.begin(scenario).following(nodes).until(nanos));
                }
                verified = replayer.replay(sinks, interruption);
            }
            if (interruption.isWanted()) {
                return interrupted();
            } else if (verified.isEmpty()) {
                return OptionalInt.empty();
            }
            RunResult result = verified.get().result();
            Document report = report(
                    new MomentReport(moment, result, nodes),
                    verified.get(),
                    page.map(recorded -> Opening.at(story.selectIn(recorded.diagram(result), scenario), nanos)));
            narration.print();
            files.print(console, report);
            files.write(report);
            return OptionalInt.of(ExitCode.OK);
        } catch (RunStoppedException e) {
            return interrupted();
        }
    }

    private OptionalInt interrupted() {
        console.report("interrupted: the replay is incomplete");
        return OptionalInt.of(ExitCode.INTERRUPTED);
    }

    private Document report(MomentReport state, Verified verified, Optional<SpaceTime> diagram) {
        RunResult result = verified.result();
        List<Verdict> failed = failures(result);
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        diagram.ifPresent(sections::add);
        sections.add(new Value.Fields(
                        () -> ImmutableMap.of("untilNanos", nanos, "failed", Lists.transform(failed, Verdict::name)))
                .asSection());
        sections.addAll(state.sections());
        failed.forEach(check -> sections.add(
                Answer.of("The check '" + check.name() + "' has failed at " + RunReport.time(check.atNanos()) + ": "
                        + RunReport.explanation(check).replaceFirst("\\.?$", "."))));
        sections.add(Answer.of(
                failed.isEmpty() && !result.scenario().claims().isEmpty() ? "No check has failed so far." : "",
                verified.sentence()));
        return new Document(
                result.scenario().name() + ", seed " + result.scenario().seed().text() + ": the state at "
                        + RunReport.time(nanos),
                Status.NONE,
                "",
                sections.build(),
                Optional.of(state.data()),
                ImmutableList.of());
    }

    /** The checks that have failed for good by the instant. Before the end, that excludes all checks that judge the run as a whole. */
    private List<Verdict> failures(RunResult result) {
        List<ExpectationSpec> claims = result.scenario().claims();
        return IntStream.range(0, result.verdicts().size())
                .filter(i -> nanos >= result.virtualNanos()
                        || i >= claims.size()
                        || claims.get(i) instanceof ExpectationSpec.Always
                        || claims.get(i) instanceof ExpectationSpec.Eventually eventually
                                && eventually.within().isPresent())
                .mapToObj(result.verdicts()::get)
                .filter(verdict -> !verdict.holds() && Math.min(verdict.atNanos(), result.virtualNanos()) <= nanos)
                .toList();
    }
}
