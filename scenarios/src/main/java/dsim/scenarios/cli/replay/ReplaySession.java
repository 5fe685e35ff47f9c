package dsim.scenarios.cli.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.document.Document;
import dsim.document.Status;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Narration;
import dsim.scenarios.cli.console.ProgressLine;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.live.report.LiveFigures;
import dsim.scenarios.live.report.RemoteSentences;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Divergence;
import dsim.scenarios.replay.FailureAdvice;
import dsim.scenarios.replay.LiveRunReplay;
import dsim.scenarios.replay.MomentReplay;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.replay.RecordingFile;
import dsim.scenarios.replay.ReplayReport;
import dsim.scenarios.replay.SavedFile;
import dsim.scenarios.replay.SimulatedRunReplay;
import dsim.scenarios.replay.Verification;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.text.RunText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.OptionalInt;

/// Shows one replay on the console: its progress, its narration and its report. The methods that replay return the exit
/// code.
public final class ReplaySession implements Closeable {

    private final Console console;
    private final ReportOptions files;
    private final NarrationOptions story;
    private final Scenario scenario;
    private final HeldNarration narration;
    private final RunWatchers watchers;

    public ReplaySession(
            Console console, ReportOptions files, NarrationOptions story, Scenario scenario, boolean isLive) {
        this.console = console;
        this.files = files;
        this.story = story;
        this.scenario = scenario;
        this.narration = new HeldNarration(console);
        this.watchers = new RunWatchers(console, files, story, scenario, isLive);
    }

    /// Lets a debugger attach to a program of the run.
    public ReplaySession with(DebugOption debug) {
        watchers.debug(debug);
        return this;
    }

    /// Shows a record at an instant. If the replay differs, this method prints and returns nothing.
    public OptionalInt stopAt(long nanos, RecordedRun run) throws IOException {
        MomentReplay moment = new MomentReplay(scenario, false, nanos);
        narrateUntil(RunText.lastInstantOf(nanos));
        return show(moment, moment.replay(run, watchers.hasPage(), watchers.newRun()));
    }

    /// Like [#stopAt(long, RecordedRun)], for a live run.
    public OptionalInt stopAt(long nanos, RecordingFile file) throws IOException, BrokenRecordException {
        MomentReplay moment = new MomentReplay(scenario, true, nanos);
        narrateUntil(RunText.lastInstantOf(nanos));
        return show(moment, moment.replay(file, watchers.listeners()));
    }

    private OptionalInt show(MomentReplay moment, Optional<MomentReplay.Verified> verified) throws IOException {
        endRun();
        if (verified.isEmpty()) {
            return OptionalInt.empty();
        }
        narration.print();
        files.show(
                console,
                moment.report(
                        verified.get(),
                        story.nodes(scenario),
                        watchers.player(verified.get().run())));
        return OptionalInt.of(ExitCode.OK);
    }

    public int replay(Path given, RecordedRun run) throws IOException, BrokenRecordException {

        narrateUntil(Long.MAX_VALUE);
        Verification verification = verify(run);
        SimulatedRunReplay replay = new SimulatedRunReplay(console, given, verification, watchers.timeline());
        boolean differs = verification.difference().isPresent();
        if (differs) {
            narration.print();
            files.print(console, ReplayReport.of(verification));
        } else if (files.isJson()) {
            files.print(console, replay.forFiles(Optional.empty()));
        } else {
            printIdentical(replay);
        }
        if (files.isAsked()) {
            files.write(replay.forFiles(
                            watchers.detailedPlayer(verification.replay().again()))
                    .with(replay.subject()));
        }
        return differs ? ExitCode.DIVERGED : ExitCode.OK;
    }

    /// The full report begins with the events, as the live command has printed them.
    public int replay(Path given, RecordingFile file) throws IOException, BrokenRecordException {
        LiveRunReplay replay = new LiveRunReplay(file, console.clock()::read);
        boolean narrates = story.isAsked() || (!console.screen().isBrief() && !files.isJson());
        if (narrates) {
            Narration events = narration.begin(scenario);
            if (console.screen().isBrief() && story.nodes(scenario).isEmpty()) {
                events.joiningBroadcasts(
                        _ -> {}); // nobody waits for these rows, so the next sentence may end a broadcast
            }
            watchers.add(events.following(story.nodes(scenario))
                    .remarking(RemoteSentences.of(file.header().plan(), scenario))
                    .adding(replay.sentences())
                    .listening(Maps.filterValues(file.header().addresses(), address -> address.port() != 0)));
        }
        Optional<LiveFigures> figures = files.liveFigures();
        figures.ifPresent(collector -> collector.listeners(scenario).forEach(watchers::add));
        long begun = console.clock().read();
        ReplayedRecording run = replay.run(watchers.listeners());
        long wallMillis = Duration.ofNanos(console.clock().read() - begun).toMillis();
        endRun();
        if (!run.isIdentical()) {
            files.show(console, ReplayReport.of(run, Divergence.of(run).orElseThrow()));
            return ExitCode.DIVERGED;
        }
        Document report;
        try (ProgressLine percent = new ProgressLine(console, "percent", 100)) {
            report = replay.report(
                    run,
                    wallMillis,
                    watchers.player(run.result().run()),
                    figures,
                    percent.listener(watchers.interruption()));
        }
        if (narrates) {
            console.out().print(PlainText.escaped(report.title()) + "\n\n");
            narration.print();
        }
        // In JSON, suggested commands would replace a section with the key "next", such as Bitcoin's next block.
        Document data = report.withNext(ImmutableList.of());
        Document text = report.summary().isEmpty() ? report : ReplayReport.withVerdictOfRun(report, report.summary());
        RunResult result = run.result().run();
        if (report.status() == Status.FAIL
                && Files.isRegularFile(SavedFile.locate(console, given))) { // a pipe cannot be read again
            text = text.withNext(Iterables.concat(FailureAdvice.commands(console, given, result), text.next()));
        }
        files.print(console, files.isJson() ? data : story.below(console, text, result));
        files.write(data);
        return ExitCode.OK;
    }

    /// If the algorithm lacks data for the replay, the user still gets the stored results.
    private Verification verify(RecordedRun run) throws IOException, BrokenRecordException {
        try {
            Verification verification = Verification.of(
                    run, watchers.newInvestigatedRun(run.record().plan(), run.reading()));
            endRun();
            Optional<String> modification = verification.modification();
            if (modification.isPresent()) {
                throw new BrokenRecordException(modification.get());
            }
            return verification;
        } catch (MissingResourceException e) {
            if (run.stored().isModified()) {
                throw new BrokenRecordException("the record was modified");
            }
            files.show(console, ReplayReport.ofStored(run, e));
            throw e;
        }
    }

    private void printIdentical(SimulatedRunReplay replay) throws IOException {
        Verification verification = replay.verification();
        console.out().println(replay.identical());
        PlainText remarks = new PlainText(console.screen().width());
        verification.correctedResults().forEach(each -> remarks.paragraph("corrected", each));
        verification
                .run()
                .stored()
                .origin()
                .programChanges(scenario)
                .forEach(each -> remarks.paragraph("although", each));
        console.out().print(remarks);
        narration.print();
        files.print(
                console,
                story.below(console, replay.forTerminal(), verification.replay().again()));
    }

    private void narrateUntil(long nanos) throws IOException {
        if (story.isAsked() && !files.isJson()) {
            watchers.add(story.focus(narration.begin(scenario), scenario, console)
                    .leavingOut(event -> event.timeNanos() > nanos));
        }
    }

    /// Clears the progress. An interrupted replay gets no report.
    private void endRun() {
        watchers.endProgress();
        if (watchers.interruption().isWanted()) {
            throw new RunStoppedException("interrupted");
        }
    }

    @Override
    public void close() throws IOException {
        try (watchers;
                narration) {
            watchers.endProgress();
            if (watchers.interruption().isWanted()) {
                console.report("interrupted: the replay is incomplete");
            }
        }
    }
}
