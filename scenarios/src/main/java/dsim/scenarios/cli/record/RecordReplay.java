package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Progress;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.compile.SetAside;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.hunt.Suspect;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunTimeline;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.MissingResourceException;
import java.util.Optional;

/** Replays the record of a simulated run. If the replay is identical, this class says so, and prints the report that {@code run} prints. */
public final class RecordReplay {

    private final Console console;
    private final ReportOptions files;
    private final DebugOption debug;
    private final NarrationOptions story;
    private final RunTimeline timeline = new RunTimeline();

    /** Prepares the replay of one record. */
    public RecordReplay(Console console, ReportOptions files, DebugOption debug, NarrationOptions story) {
        this.console = console;
        this.files = files;
        this.debug = debug;
        this.story = story;
    }

    /**
     * Replays the record, and returns the exit code.
     *
     * @param given the name by which the user knows the record
     */
    public int replay(Path given, RecordedRun run) throws IOException, BrokenRecordException {
        Optional<SpaceTimeRecorder> recorder = files.hasPage()
                ? Optional.of(SpaceTimeRecorder.simulated().narrating(run.scenario()))
                : Optional.empty();
        try (Interruption interruption = new Interruption(console);
                HeldNarration narration = new HeldNarration(console)) {
            Verification verification = verify(run, recorder, narration, interruption);
            if (interruption.isWanted()) {
                console.report("interrupted: the replay is incomplete");
                return ExitCode.INTERRUPTED;
            }
            Optional<String> modification = verification.modification();
            if (modification.isPresent()) {
                throw new BrokenRecordException(modification.get());
            }
            boolean differs = verification.difference().isPresent();
            if (differs) {
                narration.print();
                files.print(console, ReplayReport.of(verification));
            } else if (files.isJson()) {
                files.print(console, forFiles(given, verification, Optional.empty()));
            } else {
                printIdentical(verification);
                narration.print();
                files.print(console, forTerminal(given, verification));
            }
            if (files.isAsked()) {
                files.write(forFiles(given, verification, recorder)
                        .with(Answer.of(
                                differs
                                        ? "The replay differs from the record, and the verdict is about the new run."
                                        : "The replay is identical, and the verdict is about the recorded run.")));
            }
            return differs ? ExitCode.DIVERGED : ExitCode.OK;
        } catch (MissingResourceException e) {
            if (run.stored().isModified()) {
                throw new BrokenRecordException("the record was modified");
            }
            Document stored = ReplayReport.ofStored(run, e);
            files.print(console, stored);
            files.write(stored);
            console.out().flush(); // the command that helps comes last
            throw e;
        }
    }

    private Verification verify(
            RecordedRun run, Optional<SpaceTimeRecorder> recorder, HeldNarration narration, Interruption interruption)
            throws IOException {
        try (Progress progress = new Progress(console)) {
            List<TraceSink> sinks = new ArrayList<>();
            if (story.isAsked()) {
                sinks.add(narration.begin(run.scenario()).following(story.nodes(run.scenario())));
            }
            if (files.isAsked() || files.isJson()) {
                sinks.add(timeline);
            }
            recorder.ifPresent(sinks::add);
            sinks.addAll(List.of(interruption, progress));
            debug.open(console, run.scenario(), interruption).ifPresent(sinks::add);
            return Verification.of(run, sinks.toArray(TraceSink[]::new));
        }
    }

    private void printIdentical(Verification verification) {
        RecordedRun run = verification.run();
        console.out().println(identical(verification));
        PlainText remarks = new PlainText(console.screen().width());
        verification.correctedResults().forEach(each -> remarks.paragraph("corrected", each));
        run.stored().origin().programChanges(run.scenario()).forEach(each -> remarks.paragraph("although", each));
        console.out().print(remarks);
    }

    private Document forTerminal(Path given, Verification verification) {
        RunReport report = report(verification);
        if (Files.isRegularFile(RecordedRun.file(console, given))) { // a pipe cannot be read again
            report.next(console.call().with("export", given.toString(), "--format", "scenario"));
            Suspect.of(verification.replay().again())
                    .ifPresent(node -> report.next(
                            console.call().with("replay", given.toString(), ProgramConsent.OPTION, "--debug", node)));
        }
        Document run = withUntested(report, verification);
        return ReplayReport.withVerdictOfRun(run, run.status(), run.summary() + "; the replay is identical");
    }

    private Document forFiles(Path given, Verification verification, Optional<SpaceTimeRecorder> recorder) {
        RunResult result = verification.replay().again();
        RunReport report = report(verification)
                .diagram(recorder.map(
                                recorded -> recorded.diagram(result, again -> ScenarioRun.of(result.scenario(), again)))
                        .map(diagram -> story.selectIn(diagram, result.scenario())))
                .next(console.call().with(ProgramConsent.replay(given.toString(), result.scenario())));
        if (verification.difference().isPresent()) {
            report.sections(ReplayReport.of(verification).sections());
        } else {
            report.sections(ImmutableList.of(
                            new Paragraphs("corrected", "Corrected results", verification.correctedResults())))
                    .fact(Facts.fact("replay", identical(verification)));
        }
        return withUntested(report, verification);
    }

    private RunReport report(Verification verification) {
        RunReport report = new RunReport(verification.replay().again()).charts(timeline);
        return verification
                .run()
                .stored()
                .changes()
                .map(changes -> report.overrides(changes.asOverrides()))
                .orElseGet(report::unknownOverrides);
    }

    private static Document withUntested(RunReport report, Verification verification) {
        RecordedRun run = verification.run();
        return Untested.of(run.reading())
                .and(Untested.of(new SetAside(run.stored().setAside())))
                .addTo(report.document());
    }

    private static String identical(Verification verification) {
        RunResult result = verification.replay().again();
        return "identical: " + Numbers.grouped(result.events()) + " events, digest " + result.digest() + ", by "
                + RecordedRun.versions(verification.run().stored().origin());
    }
}
