package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.Programs;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.study.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a student. Its notes are among the warnings of the summary, so that the journal keeps them. */
public record GradedRun(RunSummary summary) {

    /** What is known of a run besides its checks. */
    enum Note {
        /** A program of the student ended at once by a defect of its source. */
        BROKEN,
        /** It ended at once with another error, which its command line or the machine may have caused. */
        NOT_STARTED,
        /** It ended later with a status other than 0. */
        GAVE_UP,
        /** A program of the teacher raised an exception or ended with an error. */
        TEACHER,
        /** Only programs with a single thread were interrupted. */
        ALONE,
        /** One of its duties. */
        DUTY,
        /** The components of {@link Evidence}. */
        LACK,
        CALM,
        ENDING;

        private String prefix() {
            return "[" + name() + "] ";
        }
    }

    /** The checks that may fail just because a rule has missed a kind of fact. */
    private static final Pattern NEEDS_ALL_FACTS = Pattern.compile(
            "(?:\\w+ )?(?:leader-agreed|at-most-one-leader|two-leaders|mutual-exclusion|linearizable)\\b");

    static GradedRun of(RunResult result, Evidence evidence, ImmutableMap<Note, String> incidents, List<Duty> duties) {
        RunSummary run = RunSummary.of(result, result.ledger().lines().size());
        ImmutableList.Builder<String> warnings = ImmutableList.<String>builder().addAll(run.warnings());
        incidents.forEach((note, text) -> warnings.add(note.prefix() + text));
        duties.forEach(duty -> warnings.add(Note.DUTY.prefix() + duty.line()));
        warnings.add(Note.LACK.prefix() + evidence.lack(), Note.CALM.prefix() + evidence.isCalm());
        evidence.endings().forEach((node, ending) -> warnings.add(Note.ENDING.prefix() + node + " " + ending));
        return new GradedRun(run.withWarnings(warnings.build()));
    }

    public Seed seed() {
        return summary.seed();
    }

    private ImmutableSet<String> notes(Note kind) {
        return summary.warnings().stream()
                .filter(warning -> warning.startsWith(kind.prefix()))
                .map(warning -> warning.substring(kind.prefix().length()))
                .collect(ImmutableSet.toImmutableSet());
    }

    Optional<String> note(Note kind) {
        return notes(kind).stream().findFirst();
    }

    List<Duty> duties() {
        return notes(Note.DUTY).stream().map(Duty::parse).toList();
    }

    /** The failed duties of a check in place of that check, if it has any. */
    Stream<RunSummary.Failure> byDuty(RunSummary.Failure failure) {
        List<RunSummary.Failure> parts = duties().stream()
                .filter(duty -> duty.check().equals(failure.check()) && duty.status() == Status.FAIL)
                .map(duty -> new RunSummary.Failure(duty.name(), duty.reason()))
                .toList();
        return parts.isEmpty() ? Stream.of(failure) : parts.stream();
    }

    /** What some variations have changed in this run. */
    String nouns(List<Variation> variations) {
        String nouns = Variation.nouns(variations);
        return note(Note.ALONE)
                .map(pauses -> nouns.replace(Variation.nouns(List.of(Variation.SWITCHES)), pauses))
                .orElse(nouns);
    }

    /** Those of the run itself. */
    List<String> warnings() {
        return summary.warnings().stream()
                .filter(warning -> Stream.of(Note.values()).noneMatch(note -> warning.startsWith(note.prefix())))
                .toList();
    }

    /** The warnings that may explain its failed checks. */
    Stream<String> hints() {
        boolean readsFacts = summary.failed().stream()
                .anyMatch(failure -> NEEDS_ALL_FACTS.matcher(failure.check()).lookingAt());
        return warnings().stream().filter(warning -> readsFacts || !warning.startsWith("the watch rule"));
    }

    Evidence evidence() {
        return new Evidence(
                note(Note.LACK).orElse(""),
                notes(Note.CALM).contains("true"),
                notes(Note.ENDING).stream()
                        .map(note -> note.split(" ", 2))
                        .collect(ImmutableMap.toImmutableMap(
                                words -> words[0], words -> Evidence.Ending.valueOf(words[1]))));
    }

    /** An incident of a run that has not passed. */
    Optional<String> cause(Note kind) {
        return note(kind).filter(any -> summary.outcome() != Status.PASS);
    }

    /** Why a check has failed, if it has. */
    Optional<String> failure(String check) {
        return summary.failed().stream()
                .filter(failure -> failure.check().equals(check))
                .map(RunSummary.Failure::says)
                .findFirst();
    }

    /** Whether further seeds would tell nothing new, or take too long. */
    boolean isLast() {
        return cause(Note.BROKEN).isPresent()
                || cause(Note.NOT_STARTED).isPresent()
                || failure(ScenarioRun.WITHIN_LIMITS).isPresent();
    }

    /** Why a checker cannot judge the run, if it has said so. */
    Optional<String> doubtOfChecker() {
        return summary.vacuous().stream()
                .findFirst()
                .filter(first -> summary.outcome() != Status.FAIL && Checker.isNamed(first.check()))
                .map(RunSummary.Failure::says);
    }

    /** Why a checker has failed the run, if one has. */
    Optional<String> objectionOfChecker() {
        return summary.failed().stream()
                .filter(failure -> Checker.isNamed(failure.check()))
                .map(RunSummary.Failure::says)
                .findFirst();
    }

    /** Whether no rule has given some kind of fact. */
    boolean missesFacts() {
        return summary.metrics().containsKey(Programs.UNMATCHED_RULES);
    }

    /**
     * The failed checks that are the student's own.
     *
     * @param hasOtherWording whether facts are missing in all runs
     */
    List<RunSummary.Failure> ownFailures(boolean hasOtherWording) {
        return summary.failed().stream()
                .filter(any -> note(Note.TEACHER).isEmpty())
                .filter(failure -> !(hasOtherWording
                        && NEEDS_ALL_FACTS.matcher(failure.check()).lookingAt()))
                .toList();
    }
}
