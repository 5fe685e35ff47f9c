package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.Programs;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.RunOutcome;
import dsim.scenarios.run.seeds.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One run of a student.
///
/// @param notes the first incident of each kind
/// @param unpassed the checks that have failed or are vacuous
/// @param idleRules the warnings of the summary that are about rules of `watch`
public record GradedRun(
        RunSummary summary,
        Evidence evidence,
        ImmutableMap<Note, String> notes,
        ImmutableList<CheckResult> unpassed,
        ImmutableList<Duty> duties,
        ImmutableList<String> idleRules) {

    /// The kinds of incidents that grading notes beside the checks.
    enum Note {
        /// A program of the student ended at once by a defect of its source.
        BROKEN,
        /// A program ended at once with another error, which its command line or the machine may have caused.
        NOT_STARTED,
        /// A program ended later with a status other than 0.
        GAVE_UP,
        /// A program of the student raised an exception that the scenario allows.
        RAISED,
        /// A program of the teacher raised an exception, ended with an error, or had no port when it was needed.
        TEACHER,
        /// Only programs with a single thread were interrupted.
        ALONE
    }

    public Seed seed() {
        return summary.seed();
    }

    Optional<String> note(Note kind) {
        return Optional.ofNullable(notes.get(kind));
    }

    private Stream<CheckResult> failed() {
        return unpassed.stream().filter(check -> check.status() == Status.FAIL);
    }

    /// The failed duties of a check in place of that check, if it has any.
    Stream<CheckResult> byDuty(CheckResult failure) {
        List<CheckResult> parts = duties.stream()
                .filter(duty -> duty.id().check() == failure.id().check() && duty.status() == Status.FAIL)
                .map(duty -> new CheckResult(duty.id(), duty.name(), failure.kind(), Status.FAIL, duty.reason()))
                .toList();
        return parts.isEmpty() ? Stream.of(failure) : parts.stream();
    }

    /// The names of some variations, as they apply to this run.
    String nouns(List<Variation> variations) {
        String nouns = Variation.nouns(variations);
        return note(Note.ALONE)
                .map(pauses -> nouns.replace(Variation.nouns(List.of(Variation.SWITCHES)), pauses))
                .orElse(nouns);
    }

    /// The warnings that may explain its failed checks.
    Stream<String> hints() {
        boolean readsFacts = failed().anyMatch(failure -> failure.kind() == CheckResult.Kind.NEEDS_ALL_FACTS);
        return summary.warnings().stream().filter(warning -> readsFacts || !idleRules.contains(warning));
    }

    /// A reason why this run has not passed, followed by its allowed exception, unless the reason quotes it.
    String withException(String reason) {
        return note(Note.RAISED)
                .filter(clause -> !reason.contains(clause.replaceFirst("^\\S+ raised ", "")))
                .map(clause -> reason + "; " + clause)
                .orElse(reason);
    }

    /// An incident of a run that has not passed.
    Optional<String> cause(Note kind) {
        return isUnpassed() ? note(kind) : Optional.empty();
    }

    /// Whether the run has not passed for another reason than that its random faults missed.
    boolean isUnpassed() {
        return !unpassed.isEmpty() || summary.countsAs() == RunOutcome.VACUOUS;
    }

    /// Why a check has failed, if it has.
    Optional<String> failure(String check) {
        return summary.failed().stream()
                .filter(failure -> failure.check().equals(check))
                .map(RunSummary.Failure::says)
                .findFirst();
    }

    /// Whether further seeds would tell nothing new, or take too long.
    boolean isLast() {
        return cause(Note.BROKEN).isPresent()
                || cause(Note.NOT_STARTED).isPresent()
                || failure(ScenarioRun.WITHIN_LIMITS).isPresent();
    }

    /// Why a checker cannot judge the run, if it has said so.
    Optional<String> doubtOfChecker() {
        return unpassed.stream()
                .findFirst()
                .filter(first -> summary.outcome() != Status.FAIL && first.kind() == CheckResult.Kind.CHECKER)
                .map(CheckResult::says);
    }

    /// Why a checker has failed the run, if one has.
    Optional<String> objectionOfChecker() {
        return failed().filter(failure -> failure.kind() == CheckResult.Kind.CHECKER)
                .map(CheckResult::says)
                .findFirst();
    }

    /// Whether no rule has given some kind of fact.
    boolean missesFacts() {
        return summary.metrics().containsKey(Programs.UNMATCHED_RULES);
    }

    /// The failed checks that are the student's own.
    ///
    /// @param hasOtherWording whether facts are missing in all runs
    List<CheckResult> ownFailures(boolean hasOtherWording) {
        if (note(Note.TEACHER).isPresent()) {
            return List.of();
        }
        return failed().filter(failure -> !(hasOtherWording && failure.kind() == CheckResult.Kind.NEEDS_ALL_FACTS))
                .toList();
    }
}
