package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.MetricDefinition;
import dsim.check.ClientRequest;
import dsim.check.Requests;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Emphasis;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.ShortForm;
import dsim.document.Status;
import dsim.document.Table;
import dsim.fault.FaultKind;
import dsim.network.DropReason;
import dsim.scenarios.model.ProgramConfig;
import dsim.scenarios.program.IgnoredSettings;
import dsim.scenarios.program.check.ProgramOverlay;
import dsim.scenarios.run.EventLimit;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The answer of a run: what happened, what the algorithms say about it, and why it failed.
final class RunAnswer {

    private static final int FEW_ROWS = 4;

    private static final int FAILURES_MAX = 3;
    private static final int CHECKS_MAX = 3;
    private static final int TYPES_MAX = 3;
    private static final int METHODS_MAX = 6;
    private static final int METRICS_MAX = 4;

    /// The types of RMI's pings, answers and garbage collection, which outnumber the calls of a program.
    private static final ImmutableSet<String> OF_RMI = ImmutableSet.of("Rmi", "Return", "dirty", "clean");

    private final RunResult result;
    private final RunStory story;

    /// The answers of the run's algorithms.
    private final Answer own;

    private final StoryRows rows;
    private final boolean isLive;

    /// Whether the scenario's question heads the report. It then describes the network already.
    private final boolean showsQuestion;

    RunAnswer(RunResult result, boolean isLive, boolean showsQuestion) {

        this.showsQuestion = showsQuestion;
        this.isLive = isLive;
        this.result = result;
        this.own = Answer.in(result.sections());
        this.story = new RunStory(result);
        this.rows = new StoryRows(story, result.virtualNanos());
    }

    /// The answer. If neither the algorithms nor the command have one, the metrics and messages take its place.
    ///
    /// @param ofCommand the answer of the command, which a failure does not shorten
    /// @param hasOwnFaults whether the user has changed the faults, and so wants to know what follows them
    Answer with(Answer ofCommand, boolean hasOwnFaults) {
        List<String> onRoles = new ArrayList<>(story.winners());
        if (hasOwnFaults && onRoles.isEmpty() && !ShortForm.hasConclusion(Answer.in(List.of(own, ofCommand)))) {
            onRoles.addAll(story.afterCrashes());
        }
        onRoles.addAll(story.gapsAndOverlaps(isLive));
        if (rows.mayHideLastRoles()) {
            onRoles.addAll(story.ends());
        }
        return with(ofCommand, onRoles);
    }

    /// The answer in one line. A line has no timeline, so it begins with the last holders of the roles.
    String inOneLine() {
        Answer rest = with(Answer.of(), story.gapsAndOverlaps(isLive));
        return String.join(" ", Iterables.concat(story.ends(), rest.sentences()));
    }

    private Answer with(Answer ofCommand, List<String> onRoles) {
        Answer answer = result.story()
                .map(told -> Answer.in(List.of(told.answer(), afterStory(ofCommand))))
                .orElseGet(() -> result.hints().around(ofWholeRun(Answer.in(List.of(own, ofCommand)), onRoles)));
        return Answer.in(List.of(answer, IgnoredSettings.answer(result.hints().ignored())));
    }

    /// The story of the first failure takes the place of the timeline and of the counts. This answer follows it.
    private Answer afterStory(Answer ofCommand) {
        Verdict first = FailureStory.firstFailure(result).orElseThrow();
        if (EventLimit.isReportedBy(first)) { // the types of messages help to find a loop
            return Answer.in(List.of(ShortForm.obstacles(own), Answer.of(messages())));
        } else if (result.thrown().isPresent()) {
            return laterFailures(first);
        }
        Answer shown = Answer.in(List.of(hasUsersAlgorithm() ? own : ShortForm.afterFailure(own), ofCommand));
        String silence = first.atNanos() > result.virtualNanos()
                ? "Nothing more can happen after " + story.time(result.virtualNanos())
                        + ": no message or timer is pending."
                : "";
        return Answer.in(List.of(
                ShortForm.notRepeating(
                        result.scenario().hasPrograms() ? shown : withOneTable(shown), first.explanation() + "."),
                Emphasis.PLAIN.of(ClaimSentences.of(result)),
                laterFailures(first),
                Answer.of(silence, answersWithMessages() ? messages() : "")));
    }

    /// Beside the trail, a screen has room for only one table.
    private static Answer withOneTable(Answer answer) {
        List<Section> evidence = new ArrayList<>(answer.evidence());
        evidence.removeAll(
                evidence.stream().filter(Table.class::isInstance).skip(1).toList());
        return new Answer(answer.statements(), ImmutableList.copyOf(evidence), answer.closing());
    }

    /// Users cannot give their sentences an [Emphasis], so a short answer keeps all of these sentences.
    private boolean hasUsersAlgorithm() {
        return result.scenario().algorithms().stream()
                .map(AlgorithmDefinition::config)
                .anyMatch(config -> !config.getName().startsWith("dsim.algorithms.")
                        && !ProgramConfig.class.isAssignableFrom(config));
    }

    /// A short answer shows one later failure of actors. It shows more for programs, whose authors have to mend each
    /// failure.
    private Answer laterFailures(Verdict first) {
        List<String> later = FailureStory.exceptionFirst(result).stream()
                .filter(verdict -> FailureStory.isFailure(verdict) && !verdict.equals(first))
                .limit(FAILURES_MAX - 1)
                .map(verdict -> !isBound(verdict) && first.explanation().startsWith(verdict.explanation())
                        ? "The check '" + verdict.name() + "' fails for the same reason."
                        : failure(verdict))
                .toList();
        int shown = result.scenario().hasPrograms() ? later.size() : Math.min(1, later.size());
        return Answer.in(List.of(
                Emphasis.PLAIN.of(later.subList(0, shown)), Emphasis.DETAIL.of(later.subList(shown, later.size()))));
    }

    /// Two metrics may have the same value by chance.
    private boolean isBound(Verdict verdict) {
        int position = result.verdicts().indexOf(verdict);
        return position < result.scenario().claims().size()
                && result.scenario().claims().get(position).limitedMetric().isPresent();
    }

    /// The answer of a run without the story of a failure.
    private Answer ofWholeRun(Answer given, List<String> onRoles) {
        boolean hasPassed = result.outcome() == Status.PASS;
        boolean isWholePass = hasPassed && !result.isInterrupted();
        List<String> reasons = result.isInterrupted() ? List.of(interruption()) : failures();
        int leading = isWholePass ? 0 : Math.min(1, reasons.size());
        Answer answer = ShortForm.ordered(
                Answer.in(List.of(
                        Emphasis.FAILURE.of(reasons.subList(0, leading)),
                        results(hasPassed ? given : ShortForm.concluding(given), onRoles),
                        Emphasis.PLAIN.of(reasons.subList(leading, reasons.size())))),
                isWholePass);
        return hasPassed || isLive || result.scenario().hasPrograms() || hasUsersAlgorithm()
                ? answer
                : ShortForm.withoutPlain(answer);
    }

    private String interruption() {
        long untested = result.verdicts().stream().filter(Verdict::isVacuous).count();
        return "The run was interrupted at " + story.time(result.virtualNanos())
                + (untested == 0 ? "" : ", which leaves " + Numbers.counted(untested, "check") + " untested")
                + ". This answer describes only the run so far.";
    }

    private Answer results(Answer given, List<String> onRoles) {
        ImmutableList.Builder<Section> evidence = ImmutableList.builder();
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        ImmutableList<String> ofChecks = ClaimSentences.of(result);
        sentences.addAll(onRoles);
        if (answersWithMessages()) {
            evidence.add(ownMetrics());
            sentences.add(messages());
        } else if (given.statements().isEmpty() && ofChecks.isEmpty()) {
            evidence.add(metrics(), passedChecks());
            sentences.add(messages());
        } else if (ProgramOverlay.isIn(result.scenario())) {
            sentences.add(messages());
        }
        if (result.requests(ClientRequest.Outcome.REFUSED) + result.requests(ClientRequest.Outcome.UNANSWERED) > 0) {
            sentences.add("Requests of clients: " + Requests.summary(result::requests) + ".");
        }
        return Answer.in(List.of(
                Answer.of().showing(rows.endingWith(showsQuestion ? "" : randomLoss())),
                given,
                new Answer(sentences.addAll(ofChecks).build(), evidence.build()),
                Emphasis.DETAIL.of(retransmissions().map(clause -> clause + ".").orElse(""))));
    }

    /// The effect of the network's random loss, as a clause; empty if the network has no such loss.
    private String randomLoss() {
        if (isLive || result.scenario().network().base().loss().share() == 0) {
            return "";
        }
        Measured reasons = result.metrics().get("dropped.by-reason");
        double lost = reasons == null ? 0 : reasons.parts().getOrDefault(DropReason.LOSS.toString(), 0.0);
        boolean hasPlannedLoss = result.ledger().lines().stream()
                .anyMatch(line -> line.affected() > 0 && line.entry().fault().kind() == FaultKind.LOSS);
        String ofMessages = "the network loses " + Numbers.grouped(lost, 0) + " of "
                + Numbers.counted((long) count("messages.sent"), "message")
                + (hasPlannedLoss ? ", including the planned loss" : " at random");
        return retransmissions()
                .map(clause -> lost == 0 ? clause + " on the lossy network" : ofMessages + ", and " + clause)
                .orElse(ofMessages);
    }

    private Optional<String> retransmissions() {
        long segments = (long) count("tcp.retransmissions");
        return segments == 0 ? Optional.empty() : Optional.of("TCP repeats " + Numbers.counted(segments, "segment"));
    }

    /// The answer of a live command, with the failures of the run. The command knows of the nodes in other processes,
    /// so what the run has seen of roles and messages would mislead.
    Answer only(Answer ofCommand) {
        return Answer.in(List.of(
                ofCommand,
                new Answer(
                        ImmutableList.copyOf(Iterables.concat(ClaimSentences.of(result), failures())),
                        ImmutableList.of())));
    }

    /// The checks that keep the run from passing, or that a live run has left for the user to test.
    private ImmutableList<String> failures() {
        return result.verdicts().stream()
                .filter(verdict -> result.outcome() == Status.FAIL ? !verdict.holds() : verdict.isVacuous())
                .filter(verdict -> isDecidedByChecks() || !verdict.advice().isEmpty())
                .limit(FAILURES_MAX)
                .map(this::failure)
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether the checks are the reason why the run has not passed.
    private boolean isDecidedByChecks() {
        return result.outcome() == Status.FAIL
                || (result.outcome() != Status.PASS
                        && result.doubts().aboutWholeRun().isEmpty());
    }

    private Facts metrics() {
        Set<String> names = new HashSet<>();
        return Facts.topLevel(result.scenario().algorithms().stream()
                .flatMap(algorithm -> algorithm.metrics().stream())
                .filter(metric -> hasValue(metric) && names.add(metric.name()))
                .limit(METRICS_MAX)
                .map(metric -> new Fact("", metric.name(), value(metric) + " (" + metric.doc() + ")"))
                .collect(ImmutableList.toImmutableList()));
    }

    /// The numbers that a user has asked for by writing a method, even if they are 0.
    private Facts ownMetrics() {
        return Facts.topLevel(result.scenario().algorithms().stream()
                .flatMap(algorithm -> algorithm.metrics().stream())
                .filter(this::isMeasured)
                .map(metric -> new Fact("", metric.name(), value(metric)))
                .distinct()
                .collect(ImmutableList.toImmutableList()));
    }

    /// Whether the algorithm is one file of the user, so that its messages and metrics are its result.
    private boolean answersWithMessages() {
        return result.scenario().algorithms().stream().anyMatch(AlgorithmDefinition::answersWithMessages);
    }

    /// A table with the observations of the first few checks. Failed ones get a sentence instead.
    private Table passedChecks() {
        int room = rows.count() > FEW_ROWS ? 0 : CHECKS_MAX;
        List<Verdict> passed = result.verdicts().stream()
                .filter(verdict -> verdict.holds() && !verdict.isVacuous())
                .limit(room)
                .toList();
        return Table.of("", "", passed)
                .words("", "passed check", Verdict::name)
                .with(Column.below("", "observed"), RunText::explanation)
                .build();
    }

    private boolean isMeasured(MetricDefinition metric) {
        Measured measured = result.metrics().get(metric.name());
        return measured != null && measured.value().isPresent();
    }

    private boolean hasValue(MetricDefinition metric) {
        Measured measured = result.metrics().get(metric.name());
        return measured != null && measured.samples() > 0 && measured.value().orElse(0) != 0;
    }

    private String value(MetricDefinition metric) {
        return (Numbers.significant(count(metric.name()), 6) + " "
                        + metric.unit().symbol())
                .strip();
    }

    private String messages() {
        long sent = (long) count("messages.sent");
        long dropped = (long) count("messages.dropped");
        String received = isLive
                ? "This run has received " + Numbers.counted((long) count("messages.delivered"), "message")
                        + " and sent "
                : "";
        if (sent == 0) {
            return isLive ? received + "none." : "The nodes send no message.";
        }
        Measured types = result.metrics().get("messages.by-type");
        Map<String, Double> counts = types == null ? ImmutableMap.of() : types.parts();
        boolean hasMethods = counts.containsKey("Rmi") && !OF_RMI.containsAll(counts.keySet());
        List<String> most = counts.entrySet().stream()
                .filter(type -> !hasMethods || !OF_RMI.contains(type.getKey()))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(hasMethods || answersWithMessages() ? METHODS_MAX : TYPES_MAX)
                .map(type -> Numbers.grouped(type.getValue(), 0) + " " + type.getKey())
                .toList();
        String losses = Numbers.grouped(dropped) + (dropped == 1 ? " is" : " are") + " dropped.";
        return (isLive ? received + Numbers.grouped(sent) : "The nodes send " + Numbers.counted(sent, "message")) + " ("
                + String.join(", ", most) + (counts.size() > most.size() ? " and others" : "") + ")"
                + (dropped == 0 ? "." : "; " + losses);
    }

    private double count(String metric) {
        Measured measured = result.metrics().get(metric);
        return measured == null ? 0 : measured.value().orElse(0);
    }

    private String failure(Verdict verdict) {
        String cause = RunText.explanation(verdict).strip();
        String withoutFailure = result.outcome() == Status.PASS ? "was not tested" : "is vacuous";
        return "The check '" + verdict.name() + "' "
                + (verdict.holds() ? withoutFailure : "fails at " + story.time(verdict.atNanos()))
                + ": " + cause
                + (cause.endsWith(".") ? "" : ".");
    }
}
