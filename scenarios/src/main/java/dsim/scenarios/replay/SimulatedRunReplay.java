package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.SpaceTime;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.hunt.Suspect;
import dsim.scenarios.hunt.cause.Investigation;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.advice.RunInputs;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.CommandResult;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.report.RunTimeline;
import dsim.scenarios.storage.EditHistory;
import dsim.scenarios.workspace.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The reports about the replay of a record. If the replay is identical, they contain the report that `run` prints.
///
/// @param given the name by which the user knows the record
public record SimulatedRunReplay(Workspace workspace, Path given, Verification verification, RunTimeline timeline) {

    /// The report of an identical replay for a terminal.
    public Document forTerminal() {
        Circumstances.Builder report = circumstances();
        if (Files.isRegularFile(SavedFile.locate(workspace, given))) { // a pipe cannot be read again
            List<Command> looks = FailureAdvice.commands(workspace, given, result());
            looks.forEach(report::next);
            if (Investigation.needsHunt(verification.replay().again())) {
                report.next(FailureAdvice.hunt(workspace, given.toString(), result()));
            }
            if (looks.isEmpty()) {
                report.next(workspace.call().with("export", given.toString(), "--format", "scenario"));
            }
            Suspect.of(result()).ifPresent(node -> report.next(command("--debug", node)));
        }
        Document run = new RunReport(result(), report.build()).document();
        String judged = verification.correctedResults().isEmpty() ? "" : " after the corrections above";
        return ReplayReport.withVerdictOfRun(run, run.summary() + judged + "; the replay is identical");
    }

    /// The report for JSON, CSV and the page.
    public Document forFiles(Optional<SpaceTime> diagram) {
        Circumstances.Builder report = circumstances().diagram(diagram).next(command());
        if (verification.difference().isPresent()) {
            report.command(CommandResult.of(ReplayReport.of(verification).sections()));
        } else {
            report.command(CommandResult.of(ImmutableList.of(
                            new Paragraphs("corrected", "Corrected results", verification.correctedResults()))))
                    .fact(Facts.fact("replay", identical()));
        }
        return new RunReport(result(), report.build()).document();
    }

    /// Says which run the verdict on a page is about.
    public Answer subject() {
        return Answer.of(
                verification.difference().isPresent()
                        ? "The replay differs from the record, and the verdict is about the new run."
                        : "The replay is identical, and the verdict is about the recorded run.");
    }

    /// The first line about an identical replay.
    public String identical() {
        return "identical: " + Numbers.grouped(result().events()) + " events, digest " + result().digest() + ", by "
                + RecordedRun.versions(verification.run().stored().origin());
    }

    private RunResult result() {
        return verification.replay().again();
    }

    private Command command(String... options) {
        List<String> replay = Consent.replay(given.toString(), result().scenario());
        return workspace.call().with(Iterables.concat(replay, List.of(options)));
    }

    private Circumstances.Builder circumstances() {
        Circumstances.Builder report =
                inputs().addTo(Circumstances.simulated(), result()).charts(timeline);
        boolean hasPrograms = verification.run().stored().origin().programs().isPresent();
        if (hasPrograms && verification.difference().isEmpty()) {
            ReplayReport.verified(true, "yes: the programs have repeated the stored run")
                    .facts()
                    .forEach(report::fact);
        }
        return report;
    }

    private RunInputs inputs() {
        RecordedRun run = verification.run();
        return new RunInputs(
                run.reading().withSetAside(run.stored().setAside()),
                run.record().plan().until(),
                run.stored().changes().map(Changes::asOverrides),
                edits());
    }

    /// Empty if the record has no readable edits. A replay does not need them, and shows the changed values instead.
    private Optional<List<Edit>> edits() {
        try {
            return verification.run().stored().history().map(EditHistory::edits);
        } catch (BrokenRecordException _) {
            return Optional.empty();
        }
    }
}
