package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Paragraphs;
import dsim.document.Status;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.CodeFingerprint;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Progress;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.ArgumentHints;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.InputFile;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.record.JournalReport;
import dsim.scenarios.cli.record.ProgramConsent;
import dsim.scenarios.cli.record.RecordedRun;
import dsim.scenarios.cli.record.RecordingReplay;
import dsim.scenarios.cli.record.ReplayReport;
import dsim.scenarios.cli.record.Submissions;
import dsim.scenarios.cli.record.Verification;
import dsim.scenarios.cli.roster.StudentList;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.Replay;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunTimeline;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code replay}: replays a recorded run and verifies it. */
@Command(name = "replay", description = "Replays a recorded run and verifies it.", mixinStandardHelpOptions = true)
final class ReplayCommand implements Callable<Integer> {

    /** The maximum size of a record from a pipe. */
    private static final int PIPE_MEBIBYTES = 1024;

    private final Console console;

    @Parameters(
            paramLabel = "DIR|FILE",
            arity = "1..*",
            description =
                    "The directory of a record, or its run.json, or the recording of a live run; or a journal to show.")
    private List<Path> all = new ArrayList<>();

    @Option(
            names = "--against",
            paramLabel = "SCENARIO|FILE",
            description = "Verifies records of this scenario; only their seeds may differ.")
    private Optional<String> against = Optional.empty();

    @Option(
            names = "--seeds-from",
            paramLabel = "FILE",
            description =
                    "The list of students for --against. Finds missing records, and seeds that are not in the list.")
    private Optional<String> seedsFrom = Optional.empty();

    @Option(
            names = "--column",
            paramLabel = "NAME|N",
            description = "The column of --seeds-from, by name or number from 1.")
    private Optional<String> column = Optional.empty();

    @Mixin
    private ReportOptions files = new ReportOptions();

    @Mixin
    private ProgramConsent consent = new ProgramConsent();

    @Mixin
    private DebugOption debug = new DebugOption();

    ReplayCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        files.check(console);
        if (column.isPresent() && seedsFrom.isEmpty()) {
            throw new UsageException("--column requires --seeds-from");
        } else if (against.isPresent()) {
            debug.refuse("replay one record, without --against");
            Optional<StudentList> students = seedsFrom.map(list -> StudentList.read(console, list, column));
            students.ifPresent(list -> console.report("read " + seedsFrom.orElseThrow() + ": " + list.summary()));
            return print(new Submissions(console, against.get(), consent).report(all, students));
        } else if (seedsFrom.isPresent()) {
            throw new UsageException("--seeds-from requires --against");
        } else if (all.size() > 1) {
            throw new UsageException("to check several records, name their scenario: --against SCENARIO");
        }
        Path given = all.get(0);
        Path file = RecordedRun.file(console, given);
        ArgumentHints.refuseScenario(console, given.toString(), file);
        if (!given.toString().equals("-") && (Files.isRegularFile(file) || !Files.exists(file))) {
            return replay(given, given);
        }
        Path folder = Files.createTempDirectory("dsim-replay"); // a pipe can be read only once
        Path copy = folder.resolve("record");
        try {
            InputFile pipe = new InputFile(console, given.toString(), PIPE_MEBIBYTES, "expected a record");
            return replay(given, Files.write(copy, pipe.bytes()));
        } finally {
            Files.deleteIfExists(copy);
            Files.delete(folder);
        }
    }

    /** Prints a report and returns the exit code. A record that could not be verified does not count as a success. */
    private int print(Document report) {
        files.print(console, report);
        files.write(report);
        return report.status() == Status.INCONCLUSIVE ? ExitCode.DIVERGED : ExitCode.of(report.status());
    }

    /**
     * Replays a record.
     *
     * @param given its name for the user
     */
    private int replay(Path given, Path record) throws IOException {
        Path file = RecordedRun.file(console, record);
        try {
            if (JournalReport.isJournal(file) || RecordingReplay.isRecording(file)) {
                debug.refuse("'" + given + "' is not the record of a simulated run");
            }
            if (JournalReport.isJournal(file)) {
                return print(JournalReport.of(file, CodeFingerprint.of(console.algorithms())));
            }
            return RecordingReplay.isRecording(file)
                    ? new RecordingReplay(console, files).replay(file)
                    : replay(RecordedRun.read(console, record, consent));
        } catch (BrokenRecordException e) {
            ArgumentHints.refuseOtherKinds(console, given.toString(), file);
            throw new UsageException("'" + given + "' cannot be replayed: " + e.getMessage());
        }
    }

    private int replay(RecordedRun run) throws IOException, BrokenRecordException {
        RunTimeline timeline = new RunTimeline();
        SpaceTimeRecorder diagram = SpaceTimeRecorder.simulated().narrating(run.scenario());
        ImmutableList.Builder<TraceSink> sinks = ImmutableList.builder();
        if (files.isAsked() || files.isJson()) {
            sinks.add(timeline, diagram);
        }
        try (Interruption interruption = new Interruption(console);
                Progress progress = new Progress(console)) {
            sinks.add(interruption, progress);
            debug.open(console, run.scenario(), interruption).ifPresent(sinks::add);
            Verification verification = Verification.of(run, sinks.build().toArray(TraceSink[]::new));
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
                files.print(console, ReplayReport.of(verification));
            } else if (files.isJson()) {
                files.print(console, page(verification, timeline, diagram));
            } else {
                console.out().println(identical(verification));
                PlainText corrected = new PlainText(console.screen().width());
                verification.correctedResults().forEach(each -> corrected.paragraph("corrected", each));
                run.stored()
                        .origin()
                        .programChanges(run.scenario())
                        .forEach(each -> corrected.paragraph("although", each));
                console.out().print(corrected);
            }
            if (files.isAsked()) {
                files.write(page(verification, timeline, diagram));
            }
            return differs ? ExitCode.DIVERGED : ExitCode.OK;
        } catch (MissingResourceException e) {
            if (run.stored().isModified()) {
                throw new BrokenRecordException("the record was modified");
            }
            print(ReplayReport.ofStored(run, e));
            console.out().flush(); // the command that helps comes last
            throw e;
        }
    }

    private Document page(Verification verification, RunTimeline timeline, SpaceTimeRecorder diagram) {
        Replay replay = verification.replay();
        RunReport report = new RunReport(replay.again())
                .charts(timeline)
                .diagram(Optional.of(diagram.diagram(
                        replay.again(), again -> ScenarioRun.of(replay.again().scenario(), again))));
        if (verification.difference().isPresent()) {
            report.sections(ReplayReport.of(verification).sections());
        } else {
            report.sections(ImmutableList.of(
                            new Paragraphs("corrected", "Corrected results", verification.correctedResults())))
                    .fact(Facts.fact("replay", identical(verification)));
        }
        return report.next(console.call()
                        .with(ProgramConsent.replay(
                                all.get(0).toString(), replay.again().scenario())))
                .document();
    }

    private static String identical(Verification verification) {
        Replay replay = verification.replay();
        return String.format(
                Locale.ROOT,
                "identical: %,d events, digest %s, by %s",
                replay.again().events(),
                replay.again().digest(),
                RecordedRun.versions(verification.run().stored().origin()));
    }
}
