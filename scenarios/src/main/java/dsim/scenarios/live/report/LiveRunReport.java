package dsim.scenarios.live.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.ProgressListener;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Remarks;
import dsim.document.Status;
import dsim.document.Value;
import dsim.live.LiveSummary;
import dsim.network.DropReason;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.live.judge.HostFindings;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.judge.ReachedPeers;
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
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.Circumstances.Extent;
import dsim.scenarios.run.report.Circumstances.World;
import dsim.scenarios.run.report.CommandResult;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.text.RunText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Describes the circumstances of a live run and of its replay, so that both give the same answer.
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
    private World world = World.LIVE;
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
        report.world = World.LIVE_REPLAY;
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

    /// The result that the report is about. A command has no checks to test, but its observer may have a doubt.
    public RunResult run() {
        RunResult run = hasUsersChecks ? result.run() : UntestedChecks.excuseAll(result.run());
        if (isTruncated) {
            return UntestedChecks.ofBeginning(run);
        }
        return observer instanceof Doubt.Source source ? run.doubting(source.doubts()) : run;
    }

    /// The circumstances of the run, to which a caller may add its own.
    ///
    /// @param suggestions writes the commands in a command's own report as the user starts dsim
    /// @param progress is informed if the command's own report takes long
    public Circumstances.Builder circumstances(UnaryOperator<Document> suggestions, ProgressListener progress) {
        Optional<Document> own = ownReport(progress).map(suggestions);
        Circumstances.Builder all = Circumstances.in(world)
                .covering(extent())
                .command(CommandResult.of(
                        observer, own.isPresent() ? ImmutableList.of() : observer.sections(), own, failure()));
        Status status = own.map(Document::status).orElseGet(() -> RunReport.statusOf(run(), failure()));
        addFacts(all);
        plan.leftOutFaults(result.run().scenario(), status).map(Remarks::caveat).ifPresent(all::remarks);
        if (result.isolation().isPresent() && !isTruncated) {
            // A failure replaces the answer, but the counts and the lost requests of an isolated process still matter.
            all.remark(Answer.in(result.run().sections()));
        }
        RunInputs inputs = inputs();
        inputs.addChangesTo(all);
        if (hasUsersChecks) {
            all.say(losses()).say(earlyEnd()).say(timesOfDay());
            inputs.addLiveCaveatsTo(
                    all,
                    result.run(),
                    NotApplied.in(plan, result.run().scenario(), plan.isAsPlanned() && !predatesOffsets));
        }
        addUnread(all);
        if (isTruncated) {
            return all.say(
                    observer.failure().isPresent()
                            ? "The recording ends before the command has its result."
                            : "This answer covers only the recorded part of the run.");
        }
        addPeers(all);
        addDelay(all);
        return all;
    }

    private Extent extent() {
        if (isTruncated) {
            return Extent.BEGINNING;
        }
        return hasUsersChecks && UntestedChecks.hasTestedNothing(result.run()) ? Extent.NO_CHECK : Extent.WHOLE;
    }

    private Optional<Document> ownReport(ProgressListener progress) {
        if (observer.failure().isPresent()) {
            return Optional.empty();
        }
        return world == World.LIVE ? observer.report(progress) : observer.replayedReport(progress);
    }

    private void addFacts(Circumstances.Builder all) {
        if (!hasUsersChecks) {
            // The seed of a command is random and long, so only the whole report shows it.
            all.withoutSeedInTitle()
                    .remark(Facts.topLevel(
                            new Fact("", "seed", result.run().scenario().seed().toString())));
        }
        if (!changes.unchecked().isEmpty()) {
            all.fact(new Fact(
                    "unchecked", "not checked", String.join(", ", changes.unchecked()) + ": the faults were left out"));
        }
        if (!isTruncated) {
            all.fact(Facts.fact("ended", ended()));
        }
    }

    private String ended() {
        return switch (result.end().reason()) {
            case TIME_OVER -> "time over";
            case STOPPED -> "stopped";
            case NODES_DOWN -> "no node left";
        };
    }

    /// An old or truncated recording has no findings about unread messages, but its events still count them.
    private void addUnread(Circumstances.Builder all) {
        Measured dropped = result.run().metrics().get("dropped.by-reason");
        UnreadMessages unread = findings.unread().count() > 0 || dropped == null
                ? findings.unread()
                : UnreadMessages.ofCount(
                        Math.round(dropped.parts().getOrDefault(DropReason.MALFORMED.toString(), 0.0)));
        if (unread.count() == 0) {
            return;
        }
        boolean isToldByFailure = failure()
                .filter(told -> unread.examples().stream().allMatch(each -> told.contains(each.content())))
                .isPresent();
        all.say(isToldByFailure ? List.of() : unread.sentences())
                .remark(new Value.Fields(() -> ImmutableMap.of("unread", unread.json())).asSection());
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

    private List<String> timesOfDay() {
        boolean hasTimeOfDay = changes.edits().stream()
                .anyMatch(edit -> edit.path().endsWith(".clock.offset")
                        && !edit.given().namesPath()
                        && edit.given().value().contains(":"));
        return hasTimeOfDay ? List.of(TIMES_OF_DAY) : List.of();
    }

    private List<String> losses() {
        Measured dropped = result.run().metrics().get("dropped.by-reason");
        if (!plan.hasNetwork() || dropped == null) {
            return List.of();
        }
        long lost = LiveSentences.LOSSES.stream()
                .mapToLong(reason -> Math.round(dropped.parts().getOrDefault(reason, 0.0)))
                .sum();
        return lost == 0
                ? List.of()
                : List.of("The scenario's network has lost " + Numbers.counted(lost, "message") + ".");
    }

    /// A check of the final state may fail only because `--for` has ended the run before the end of its scenario.
    private List<String> earlyEnd() {
        RunResult run = result.run();
        List<Verdict> failures = FailureStory.failures(run);
        // Only a run that follows its plan watches for quiescence, and so knows that its nodes had not finished.
        boolean wasStillBusy = plan.isAsPlanned() && result.end().reason() == LiveSummary.Reason.TIME_OVER;
        if (isTruncated
                || result.ending() != Ending.SHORTENED
                || (run.scenario().stop().at().isEmpty() && !wasStillBusy)
                || failures.isEmpty()
                || !failures.stream().allMatch(run::mayChangeLater)) {
            return List.of();
        }
        String planned = run.scenario()
                .stop()
                .at()
                .map(end -> "the scenario's " + RunText.time(end.toNanos()) + " were over")
                .orElse("its nodes had finished");
        return List.of("The run was too short: it was ended before " + planned
                + ", which may be why it fails. Run it for longer.");
    }

    /// Adds whom the run has reached, and the observer's warnings. If a run has failed before it knew a peer, its
    /// failure says enough.
    private void addPeers(Circumstances.Builder all) {
        if (!(observer instanceof AdvisingObserver adviser)) {
            return;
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
        findings.reach().map(ReachedPeers::facts).ifPresent(all::remark);
        all.say(sentences);
    }

    private void addDelay(Circumstances.Builder all) {
        if (findings.delay().compareTo(result.run().outcome() == Status.FAIL ? SUSPECT_DELAY : LONG_DELAY) >= 0) {
            long nanos = findings.delay().toNanos();
            all.remark(Facts.topLevel(new Fact("hostDelayNanos", "", new Value.Time(nanos))))
                    .say("dsim fell up to " + RunText.time(nanos)
                            + " behind on this machine, which may have caused timeouts.");
        }
    }
}
