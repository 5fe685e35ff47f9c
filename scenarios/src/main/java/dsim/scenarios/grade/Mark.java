package dsim.scenarios.grade;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.Outcomes;
import dsim.sim.socket.ProgramException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The result of one student. A pass needs evidence in every seed, a failure is the program's own, and all else is
/// open.
///
/// A program with another file name is open, but a folder without any program fails. A program that exits at once fails
/// only if the cause is a syntax error or an undefined name. An f-string that needs a newer Python does not count as a
/// syntax error.
///
/// A student who is on the list but has no folder gets the result `open` (undecided). A missing submission does not
/// affect the exit code of `grade`.
///
/// @param variations the variations that the seeds drew
/// @param runs in the order of the seeds; they end early where further seeds would tell nothing new
/// @param obstacle why the next run had no result
/// @param need the variations without which the first failing or untested seed passes
/// @param varied what only a variation shows, where there are points; the runs then have no variations
public record Mark(
        Submission submission,
        ImmutableSet<Variation> variations,
        ImmutableList<GradedRun> runs,
        Optional<ProgramException> obstacle,
        Optional<Need> need,
        Optional<Varied> varied) {

    static final String NO_FAULT_HIT = "no random fault had an effect";

    /// The variations that a failure needs.
    ///
    /// @param passesWithout whether the student passes with all seeds if they are left out
    public record Need(ImmutableList<Variation> variations, boolean passesWithout) {}

    /// A result that is worse with variations than without. It costs no points, so the teacher decides on it.
    ///
    /// @param what the duties or checks that fail, or why the result is open
    /// @param needs the variations that this needs, in words
    /// @param variations the variations that the seeds drew
    /// @param isOfPlan whether the seed shows the finding only without its random faults
    public record Varied(
            String what, String needs, Finding finding, ImmutableSet<Variation> variations, boolean isOfPlan) {

        @Override
        public String toString() {
            return what + " (needs " + needs + ")";
        }
    }

    public enum Result {
        PASSED,
        FAILED,
        OPEN;

        @Override
        public String toString() {
            return Ascii.toLowerCase(name());
        }
    }

    /// Why a student has a result.
    public enum Kind {
        PASSED(Result.PASSED, "passed"),
        NO_FOLDER(Result.OPEN, "no folder"),
        NO_PROGRAM(Result.FAILED, "missing file"),
        OTHER_FILES(Result.OPEN, "missing file"),
        BROKEN(Result.FAILED, "did not start"),
        NOT_STARTED(Result.OPEN, "did not start"),
        ENDLESS(Result.FAILED, "endless loop"),
        FAILED_CHECK(Result.FAILED, "failed check"),
        NO_RESULT(Result.OPEN, "no result"),
        TEACHERS_PROGRAM(Result.OPEN, "the teacher's program failed"),
        OTHER_WORDING(Result.OPEN, "other wording or no output"),
        LEFT_OPEN(Result.OPEN, "the checker cannot tell"),
        UNTESTED(Result.OPEN, "nothing tested"),
        VARIED(Result.OPEN, "only with a variation");

        private final Result result;
        private final String words;

        Kind(Result result, String words) {
            this.result = result;
            this.words = words;
        }

        public Result result() {
            return result;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /// The reason for a result.
    ///
    /// @param run the index of the seed that shows it
    public record Finding(Kind kind, int run, String observed) {}

    static Mark of(
            Submission submission,
            ImmutableSet<Variation> variations,
            List<GradedRun> runs,
            Optional<ProgramException> obstacle) {
        return new Mark(
                submission, variations, ImmutableList.copyOf(runs), obstacle, Optional.empty(), Optional.empty());
    }

    /// The first reason that applies.
    public Finding finding() {
        boolean hasOtherWording = hasOtherWording();
        return submission
                .lack()
                .map(lack -> new Finding(lack.kind(), 0, lack.text()))
                .or(() -> first(Kind.BROKEN, run -> run.cause(GradedRun.Note.BROKEN)))
                .or(() -> first(Kind.NOT_STARTED, run -> run.cause(GradedRun.Note.NOT_STARTED)))
                .or(() -> first(Kind.ENDLESS, run -> run.failure(ScenarioRun.WITHIN_LIMITS)))
                .or(() -> first(Kind.FAILED_CHECK, run -> failure(run, hasOtherWording)))
                .or(() -> obstacle.map(
                        cause -> new Finding(kindOf(cause), runs.size(), String.valueOf(cause.getMessage()))))
                .or(() -> first(Kind.TEACHERS_PROGRAM, run -> run.cause(GradedRun.Note.TEACHER)))
                .or(() -> outcomes().verdict(Outcomes.Demand.EVERY_RUN) == Status.PASS
                        ? Optional.empty()
                        : Optional.of(whyOpen(hasOtherWording)))
                .or(() -> varied.map(each -> new Finding(Kind.VARIED, each.finding.run, each.finding.observed)))
                .or(() -> first(Kind.PASSED, Mark::exit))
                .orElse(new Finding(Kind.PASSED, 0, ""));
    }

    /// Whether the machine or an edit has kept the student from a result.
    public boolean isDisturbed() {
        return obstacle.filter(DisturbedException.class::isInstance).isPresent();
    }

    /// How a program has first ended with an error, without the seed.
    Optional<String> firstExit() {
        return runs.stream().flatMap(run -> exit(run).stream()).findFirst();
    }

    /// A remark on this mark, followed by the allowed exception of the run that has kept it from passing.
    String withException(String remark) {
        return result() == Result.PASSED
                ? remark
                : decidingRun().map(run -> run.withException(remark)).orElse(remark);
    }

    /// The run that shows the finding; empty if that seed has no run.
    Optional<GradedRun> decidingRun() {
        return runs.stream().skip(finding().run()).findFirst();
    }

    /// The seed behind the result, if it shows that result only without its random faults.
    public Optional<Seed> seedOfPlan() {
        return decidingRun().filter(run -> run.summary().isDecidedByPlan()).map(GradedRun::seed);
    }

    private Outcomes outcomes() {
        ImmutableSetMultimap<String, Evidence.FinalState> ending = ending();
        return Outcomes.of(
                runs,
                run -> run.evidence().unlessHung(run.summary().countsAs(), ending),
                run -> run.summary().faults());
    }

    /// The reason why the runs do not pass, although the student's program has failed no check.
    private Finding whyOpen(boolean hasOtherWording) {
        ImmutableSetMultimap<String, Evidence.FinalState> ending = ending();
        return first(
                        Kind.LEFT_OPEN,
                        run -> run.doubtOfChecker()
                                .map(doubt -> doubt
                                        + exit(run).map(exit -> "; " + exit).orElse("")))
                .or(() -> first(
                        Kind.OTHER_WORDING,
                        run -> hasOtherWording && run.isUnpassed()
                                ? Optional.of(String.join("; ", run.summary().warnings()))
                                : Optional.empty()))
                .or(() -> first(Kind.UNTESTED, run -> run.evidence().doubt(ending)))
                .orElse(new Finding(Kind.UNTESTED, 0, outcomes().lack().orElse(NO_FAULT_HIT)));
    }

    private Kind kindOf(ProgramException cause) {
        if (!(cause instanceof NotStartedException start)) {
            return Kind.NO_RESULT;
        } else if (submission.teachers().contains(start.group())) {
            return Kind.TEACHERS_PROGRAM;
        }
        return start.isDefect() ? Kind.BROKEN : Kind.NOT_STARTED;
    }

    private Optional<Finding> first(Kind kind, Function<GradedRun, Optional<String>> observed) {
        return IntStream.range(0, runs.size())
                .boxed()
                .flatMap(index -> observed
                        .apply(runs.get(index))
                        .map(text ->
                                kind == Kind.PASSED ? text : runs.get(index).withException(text))
                        .map(text -> new Finding(
                                kind, index, "seed " + runs.get(index).seed() + ": " + text))
                        .stream())
                .findFirst();
    }

    private static Optional<String> failure(GradedRun run, boolean hasOtherWording) {
        return Optional.of(run.ownFailures(hasOtherWording))
                .filter(failures -> !failures.isEmpty())
                .map(failures -> Stream.concat(
                                failures.stream().flatMap(run::byDuty).map(each -> each.name() + ": " + each.says()),
                                run.note(GradedRun.Note.GAVE_UP)
                                        .map(Stream::of)
                                        .orElseGet(() -> run.hints().limit(2)))
                        .collect(Collectors.joining("; ")));
    }

    private static Optional<String> exit(GradedRun run) {
        return run.note(GradedRun.Note.GAVE_UP)
                .or(() -> run.note(GradedRun.Note.NOT_STARTED))
                .or(() -> run.note(GradedRun.Note.BROKEN));
    }

    private boolean hasOtherWording() {
        return runs.stream().allMatch(GradedRun::missesFacts);
    }

    private ImmutableSetMultimap<String, Evidence.FinalState> ending() {
        return Evidence.ending(runs.stream().map(GradedRun::evidence));
    }

    public Result result() {
        return finding().kind().result();
    }

    /// The runs in which a check has failed by the student's fault.
    public List<GradedRun> failedRuns() {
        boolean hasOtherWording = hasOtherWording();
        return finding().kind().result() != Result.FAILED
                ? List.of()
                : runs.stream()
                        .filter(run -> !run.ownFailures(hasOtherWording).isEmpty())
                        .toList();
    }

    /// How many runs have neither passed nor failed.
    long openRuns() {
        Outcomes all = outcomes();
        return all.failed() + all.vacuous() - failedRuns().size();
    }

    /// In how many runs a program of the student has ended with a status other than 0.
    long runsWithExit() {
        return runs.stream().filter(run -> exit(run).isPresent()).count();
    }

    /// The names of the duties, and of the checks without duties, that have failed with any seed.
    ImmutableMap<Duty.Id, String> checks() {
        return failedRuns().stream()
                .flatMap(run -> failedIn(run).stream())
                .collect(ImmutableMap.toImmutableMap(CheckResult::id, CheckResult::name, (first, _) -> first));
    }

    /// The duties, and the checks without duties, that have failed in one run.
    List<CheckResult> failedIn(GradedRun run) {
        return run.ownFailures(hasOtherWording()).stream().flatMap(run::byDuty).toList();
    }

    /// The names of some variations, as they apply to the run that decides this mark.
    String nouns(List<Variation> some) {
        return decidingRun().map(run -> run.nouns(some)).orElseGet(() -> Variation.nouns(some));
    }

    boolean hasPoints() {
        return !Score.dutiesOf(Stream.of(this)).isEmpty();
    }

    Mark needing(Need variationsOfFailure) {
        return new Mark(submission, variations, runs, obstacle, Optional.of(variationsOfFailure), varied);
    }

    Mark with(Varied worse) {
        return new Mark(submission, variations, runs, obstacle, need, Optional.of(worse));
    }
}
