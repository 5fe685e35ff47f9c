package dsim.scenarios.live.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.ProgressListener;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.Status;
import dsim.document.Value;
import dsim.live.LiveSummary;
import dsim.network.DropReason;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.live.judge.HostFindings;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.judge.UnreadMessages;
import dsim.scenarios.live.judge.UntestedChecks;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.live.recording.ScenarioChanges;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.advice.RunInputs;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.text.RunText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Builds the report of a live run and of its replay, so that both give the same answer.
public final class LiveRunReport {

    /// A host that was this late is mentioned in any report.
    private static final Duration LONG_DELAY = Duration.ofSeconds(1);

    /// A host that was this late is mentioned if a check has failed.
    private static final Duration SUSPECT_DELAY = Duration.ofMillis(100);

    private static final String TIMES_OF_DAY =
            "Live clocks count from this machine's time, so only the differences between your times of day take effect.";

    private final LivePlan plan;
    private final ScenarioChanges changes;
    private final LiveResult result;
    private final HostFindings findings;
    private final LiveObserver observer;
    private final boolean hasUsersChecks;
    private RunReport.World world = RunReport.World.LIVE;
    private boolean isTruncated;
    private boolean predatesOffsets;

    /// Prepares the report of a run that has ended.
    ///
    /// @param ofCommand the observer of a command such as `live bully`; empty for `live run`
    public LiveRunReport(LivePlan plan, ScenarioChanges changes, LiveResult result, Optional<LiveObserver> ofCommand) {
        this.plan = plan;
        this.changes = changes;
        this.result = result;
        this.findings = result.findings().orElse(HostFindings.NONE);
        this.observer = ofCommand.orElse(_ -> {});
        this.hasUsersChecks = ofCommand.isEmpty();
    }

    /// Prepares the report of a replay.
    public static LiveRunReport of(ReplayedRecording replay, Optional<LiveObserver> ofCommand) {
        LiveRunReport report =
                new LiveRunReport(replay.recording().plan(), replay.recording().changes(), replay.result(), ofCommand);
        report.world = RunReport.World.LIVE_REPLAY;
        report.predatesOffsets = replay.recording().origin().predatesLiveOffsets();
        report.isTruncated = replay.brokenOff().isPresent();
        return report;
    }

    /// Why the command has achieved nothing. A truncated recording has no failure, because the partner may have
    /// answered later.
    public Optional<String> failure() {
        if (isTruncated) {
            return Optional.empty();
        }
        return observer.failure().or(result::isolation).map(findings::explained);
    }

    /// Builds the report.
    ///
    /// @param progress is informed if the command's own report takes long
    public Document document(long wallMillis, Optional<SpaceTime> diagram, ProgressListener progress) {
        Optional<Document> own = ownReport(progress);
        Document ofRun = runReport()
                .sections(own.isPresent() ? ImmutableList.of() : observer.sections())
                .findingsOf(observer)
                .diagram(diagram)
                .wallMillis(wallMillis)
                .document();
        Document report = own.map(it -> world == RunReport.World.LIVE ? it : withRun(it, ofRun))
                .orElse(ofRun);
        if (!hasUsersChecks) {
            // The seed of a command is random and long, so only the whole report shows it.
            report = report.with(Facts.topLevel(
                    new Fact("", "seed", result.run().scenario().seed().toString())));
        }
        report = plan.namingLeftOutFaults(report, result.run().scenario());
        if (result.isolation().isPresent() && !isTruncated) {
            // A failure replaces the answer, but the counts and the lost requests of an isolated process still matter.
            report = report.with(Answer.in(result.run().sections()));
        }
        if (hasUsersChecks) {
            report = inputs().finishLive(
                            withTimesOfDay(withEarlyEnd(withLosses(report))),
                            result.run(),
                            NotApplied.in(plan, result.run().scenario(), plan.isAsPlanned() && !predatesOffsets));
        }
        if (hasUsersChecks && UntestedChecks.hasTestedNothing(result.run())) {
            report = report.presented(plain -> plain.withVerdictWord(Status.PASS, "done"));
        }
        report = withUnread(report);
        return isTruncated ? withoutVerdict(report) : withDelay(withPeers(withDoubt(report)));
    }

    private Optional<Document> ownReport(ProgressListener progress) {
        if (observer.failure().isPresent()) {
            return Optional.empty();
        }
        return world == RunReport.World.LIVE ? observer.report(progress) : observer.replayedReport(progress);
    }

    private RunReport runReport() {
        RunResult run = hasUsersChecks ? result.run() : UntestedChecks.excuseAll(result.run());
        RunReport report = new RunReport(isTruncated ? UntestedChecks.ofBeginning(run) : run)
                .in(world)
                .unreachable(failure());
        if (!hasUsersChecks) {
            report.withoutSeedInTitle();
        }
        inputs().describeIn(report);
        if (!changes.unchecked().isEmpty()) {
            report.fact(new Fact(
                    "unchecked", "not checked", String.join(", ", changes.unchecked()) + ": the faults were left out"));
        }
        return isTruncated ? report : report.fact(Facts.fact("ended", ended()));
    }

    private String ended() {
        return switch (result.end().reason()) {
            case TIME_OVER -> "time over";
            case STOPPED -> "stopped";
            case NODES_DOWN -> "no node left";
        };
    }

    /// A replay shows the player and the metrics of the run too. The answer and the verdict come from the command's own
    /// report.
    private static Document withRun(Document own, Document ofRun) {
        Set<String> taken = JsonPrinter.object(own).keySet();
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.addAll(Iterables.filter(ofRun.sections(), SpaceTime.class))
                .addAll(answering(own).sections());
        ofRun.sections().stream()
                .filter(section ->
                        !(section instanceof Answer || section instanceof SpaceTime || taken.contains(section.key())))
                .forEach(sections::add);
        sections.add(Facts.topLevel(Facts.fact("result", own.title() + ": " + own.summary())));
        // JSON keeps the command's data, and has a verdict even if the command judges nothing.
        sections.add(new Value.Fields(() -> JsonPrinter.object(own)).asSection());
        sections.add(new Value.Fields(
                        () -> ImmutableMap.of("verdict", ofRun.status().toString(), "summary", ofRun.summary()))
                .asSection());

        return new Document(
                ofRun.title(),
                own.status(),
                own.summary(),
                sections.build(),
                ofRun.data(),
                own.next(),
                own.usageError(),
                own.presentation());
    }

    /// An old or truncated recording has no findings about unread messages, but its events still count them.
    private Document withUnread(Document report) {
        Measured dropped = result.run().metrics().get("dropped.by-reason");
        UnreadMessages unread = findings.unread().count() > 0 || dropped == null
                ? findings.unread()
                : UnreadMessages.ofCount(
                        Math.round(dropped.parts().getOrDefault(DropReason.MALFORMED.toString(), 0.0)));
        if (unread.count() == 0) {
            return report;
        }
        boolean isToldByFailure = failure()
                .filter(told -> unread.examples().stream().allMatch(each -> told.contains(each.content())))
                .isPresent();
        return (isToldByFailure ? report : answering(report, unread.sentences().toArray(String[]::new)))
                .with(new Value.Fields(() -> ImmutableMap.of("unread", unread.json())).asSection());
    }

    private RunInputs inputs() {
        RunResult run = result.run();
        boolean isCut = result.ending() == Ending.SHORTENED && !isTruncated;
        return new RunInputs(
                plan.definition(),
                plan.isAsPlanned() ? Optional.of(run.scenario()) : Optional.empty(),
                Untested.of(changes.setAside()),
                isCut ? Optional.of(Duration.ofNanos(run.virtualNanos())) : Optional.empty(),
                Optional.of(changes.overrides()),
                changes.edits().isEmpty() ? Optional.empty() : Optional.of(changes.edits()));
    }

    private Document withTimesOfDay(Document report) {
        boolean hasTimeOfDay = changes.edits().stream()
                .anyMatch(edit -> edit.path().endsWith(".clock.offset")
                        && !edit.given().namesPath()
                        && edit.given().value().contains(":"));
        return hasTimeOfDay ? answering(report, TIMES_OF_DAY) : report;
    }

    private Document withLosses(Document report) {
        Measured dropped = result.run().metrics().get("dropped.by-reason");
        if (!plan.hasNetwork() || dropped == null) {
            return report;
        }
        long lost = LiveSentences.LOSSES.stream()
                .mapToLong(reason -> Math.round(dropped.parts().getOrDefault(reason, 0.0)))
                .sum();
        return lost == 0
                ? report
                : answering(report, "The scenario's network has lost " + Numbers.counted(lost, "message") + ".");
    }

    /// A check of the final state may fail only because `--for` has ended the run before the end of its scenario.
    private Document withEarlyEnd(Document report) {
        RunResult run = result.run();
        List<Verdict> failures = FailureStory.failures(run);
        // Only a run that follows its plan watches for quiescence, and so knows that its nodes had not finished.
        boolean wasStillBusy = plan.isAsPlanned() && result.end().reason() == LiveSummary.Reason.TIME_OVER;
        if (isTruncated
                || result.ending() != Ending.SHORTENED
                || (run.scenario().stop().at().isEmpty() && !wasStillBusy)
                || failures.isEmpty()
                || !failures.stream().allMatch(run::mayChangeLater)) {
            return report;
        }
        String planned = run.scenario()
                .stop()
                .at()
                .map(end -> "the scenario's " + RunText.time(end.toNanos()) + " were over")
                .orElse("its nodes had finished");
        return answering(
                report,
                "The run was too short: it was ended before " + planned
                        + ", which may be why it fails. Run it for longer.");
    }

    /// The report of a truncated recording reads as if the run had been stopped there, but nobody knows how the run
    /// went on.
    private Document withoutVerdict(Document ofPart) {
        Document report = answering(
                ofPart,
                observer.failure().isPresent()
                        ? "The recording ends before the command has its result."
                        : "This answer covers only the recorded part of the run.");
        String summary = "no verdict, because the recording ends at "
                + RunText.time(result.run().virtualNanos());
        return report.withVerdict(Status.INCONCLUSIVE, summary);
    }

    /// Adds whom the run has reached, and the observer's warnings. If a run has failed before it knew a peer, its
    /// failure says enough.
    private Document withPeers(Document report) {
        if (!(observer instanceof AdvisingObserver adviser)) {
            return report;
        }
        boolean hasFailed = failure().isPresent();
        List<String> sentences = new ArrayList<>();
        findings.reach()
                .filter(reach -> reach.known() > 0 || !hasFailed)
                .ifPresent(reach -> sentences.addAll(reach.sentences(findings.hasTroubleLasted() || hasFailed)));
        findings.cause().ifPresent(cause -> sentences.remove(cause + ".")); // the failure already gives this advice
        if (result.findings().isEmpty() && adviser.peers().isPresent()) {
            sentences.add(
                    "This recording is from an earlier release, which did not store whether the run reached its peers.");
        }
        sentences.addAll(adviser.warnings());
        Document counted =
                findings.reach().map(reach -> report.with(reach.facts())).orElse(report);
        return sentences.isEmpty() ? counted : answering(counted, sentences.toArray(String[]::new));
    }

    private Document withDoubt(Document report) {
        if (report.status() != Status.PASS || !(observer instanceof AdvisingObserver adviser)) {
            return report;
        }
        return adviser.doubt()
                .map(doubt -> report.withVerdict(Status.VACUOUS, doubt))
                .orElse(report);
    }

    private Document withDelay(Document report) {
        if (findings.delay().compareTo(result.run().outcome() == Status.FAIL ? SUSPECT_DELAY : LONG_DELAY) < 0) {
            return report;
        }
        long nanos = findings.delay().toNanos();
        return answering(
                report.with(Facts.topLevel(new Fact("hostDelayNanos", "", new Value.Time(nanos)))),
                "dsim fell up to " + RunText.time(nanos) + " behind on this machine, which may have caused timeouts.");
    }

    /// Adds sentences to the answer of a report. If the report had no answer, its short form still shows all sections.
    public static Document answering(Document report, String... sentences) {
        boolean hasAnswer = report.sections().stream().anyMatch(Answer.class::isInstance);
        return report.with(
                new Answer(ImmutableList.copyOf(sentences), hasAnswer ? ImmutableList.of() : report.sections()));
    }
}
