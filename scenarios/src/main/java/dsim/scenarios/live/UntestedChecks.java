package dsim.scenarios.live;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Excuses the vacuous checks of a live run that the user can do nothing about. Reports still list them as not tested. */
public final class UntestedChecks {

    private UntestedChecks() {}

    /** Excuses all vacuous checks. This is for a command such as {@code live arbitrage}, whose checks the user did not ask for. */
    public static RunResult excuseAll(RunResult result) {
        return excuse(result, check -> true, verdict -> "");
    }

    /**
     * Excuses the checks that have seen nothing, if they may need something that only a simulation has. A run that ended before all
     * nodes had started was simply too short.
     */
    static RunResult excuseUnfed(RunResult result) {
        Scenario scenario = result.scenario();
        boolean hasIgnoredInput = !scenario.workload().isEmpty()
                || !scenario.faults().entries().isEmpty()
                || scenario.chaos().isPresent();
        return excuse(
                result,
                check -> haveAllStarted(result)
                        && hasSeenNothing(result.verdicts().get(check))
                        && (hasIgnoredInput || scenario.claims().get(check) instanceof ExpectationSpec.AtEnd),
                UntestedChecks::adviceForUnfed);
    }

    /** The check may lack something else than the ignored input, such as a second node, so its own advice stays. */
    private static String adviceForUnfed(Verdict verdict) {
        return "A live run has no workload, no faults and fewer metrics, so test it with 'dsim run'"
                + (verdict.advice().isEmpty() ? "" : ". If it is vacuous there too: " + verdict.advice());
    }

    private static boolean haveAllStarted(RunResult result) {
        return result.scenario().groups().stream()
                .flatMap(group -> Arrays.stream(group.places()).mapToObj(group.start()::of))
                .allMatch(start -> start.toNanos() <= result.virtualNanos());
    }

    private static boolean hasSeenNothing(Verdict verdict) {
        return verdict.judged()
                .filter(judged -> judged.count() == 0 && judged.leftOut().isEmpty())
                .isPresent();
    }

    private static RunResult excuse(RunResult result, IntPredicate isExcused, Function<Verdict, String> advice) {
        ImmutableList.Builder<Verdict> verdicts = ImmutableList.builder();
        boolean lacksEvidence = false;
        for (int check = 0; check < result.verdicts().size(); check++) {
            Verdict verdict = result.verdicts().get(check);
            if (verdict.isVacuous() && isExcused.test(check)) {
                verdicts.add(verdict.advising(advice.apply(verdict)));
            } else {
                verdicts.add(verdict);
                lacksEvidence |= verdict.isVacuous();
            }
        }
        return new RunResult(
                result.scenario(),
                result.outcome() == Status.VACUOUS && !lacksEvidence ? Status.PASS : result.outcome(),
                result.digest(),
                result.marks(),
                result.virtualNanos(),
                verdicts.build(),
                result.ledger(),
                result.metrics(),
                result.roles(),
                result.sections(),
                result.theory(),
                result.warnings(),
                result.thrown());
    }
}
