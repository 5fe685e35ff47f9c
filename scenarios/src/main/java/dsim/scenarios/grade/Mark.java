package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import dsim.scenarios.program.Programs;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.study.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one student.
 *
 * @param runs in the order of the seeds; they end early where further seeds would tell nothing new
 * @param obstacle why a run had no result
 */
public record Mark(Submission submission, ImmutableList<RunSummary> runs, Optional<String> obstacle) {

    /** The name under which a run reports that a program ended at its start. */
    static final String STARTS = "starts";

    /** Why a student has passed or failed. */
    public enum Kind {
        PASSED("passed"),
        MISSING_FILE("missing file"),
        DID_NOT_START("did not start"),
        NO_RESULT("no result"),
        ENDLESS("endless loop"),
        OTHER_WORDING("other wording or no output"),
        FAILED_CHECK("failed check"),
        UNTESTED("nothing tested");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    public Kind kind() {
        if (submission.lack().isPresent()) {
            return Kind.MISSING_FILE;
        } else if (obstacle.isPresent()) {
            return Kind.NO_RESULT;
        } else if (checks().contains(STARTS)) {
            return Kind.DID_NOT_START;
        } else if (checks().contains(ScenarioRun.WITHIN_LIMITS)) {
            return Kind.ENDLESS;
        } else if (runs.stream().allMatch(Mark::hasOtherWording)) {
            return Kind.OTHER_WORDING;
        } else if (!checks().isEmpty()) {
            return Kind.FAILED_CHECK;
        }
        return runs.stream().anyMatch(run -> run.outcome() == Status.PASS) ? Kind.PASSED : Kind.UNTESTED;
    }

    /** Whether a rule matched no line of programs that worked. */
    private static boolean hasOtherWording(RunSummary run) {
        return run.metrics().containsKey(Programs.UNMATCHED_RULES)
                && run.failed().stream()
                        .noneMatch(failure -> failure.check().equals("always " + Programs.NO_EXCEPTION));
    }

    public boolean hasPassed() {
        return kind() == Kind.PASSED;
    }

    private RunSummary lastRun() {
        return runs.get(runs.size() - 1);
    }

    public List<RunSummary> failedRuns() {
        return runs.stream().filter(run -> run.outcome() == Status.FAIL).toList();
    }

    /** The names of the checks that failed with any seed. */
    List<String> checks() {
        return runs.stream()
                .flatMap(run -> run.failed().stream())
                .map(RunSummary.Failure::check)
                .distinct()
                .toList();
    }

    /** What was observed; empty for a student who has passed. */
    public String reason() {
        return switch (kind()) {
            case PASSED -> "";
            case MISSING_FILE -> submission.lack().orElseThrow();
            case NO_RESULT -> obstacle.orElseThrow();
            case DID_NOT_START, ENDLESS -> lastRun().failed().reverse().get(0).says();
            case OTHER_WORDING, UNTESTED ->
                runs.get(0).warnings().isEmpty()
                        ? "no fault had an effect"
                        : String.join("; ", runs.get(0).warnings());
            case FAILED_CHECK -> {
                RunSummary first = failedRuns().get(0);
                yield Stream.concat(
                                first.failed().stream().map(each -> each.check() + ": " + each.says()),
                                first.warnings().stream().limit(2))
                        .collect(Collectors.joining("; ", "seed " + first.seed() + ": ", ""));
            }
        };
    }
}
