package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableList;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Excuses the vacuous checks of a live run that the user can do nothing about. Reports still list them as not tested.
public final class UntestedChecks {

    private UntestedChecks() {}

    /// Excuses all vacuous checks. This is for a command such as `live arbitrage`, whose checks the user did not ask
    /// for.
    public static RunResult excuseAll(RunResult result) {
        return excuse(result, check -> result.verdicts().get(check).isVacuous(), verdict -> verdict.advising(""));
    }

    /// Excuses the checks of metrics without samples, because only a simulation can measure some metrics.
    static RunResult excuseMetrics(RunResult result) {
        return excuse(
                result,
                check -> haveAllStarted(result) && isUnknownMetric(result, check),
                verdict -> verdict.advising("A live run has fewer metrics, so test it with 'dsim run'"
                        + (verdict.advice().isEmpty() ? "" : ". If it is vacuous there too: " + verdict.advice())));
    }

    /// If the run ended before a planned fault, the checks that wait for a fault need more time, and not another fault.
    static RunResult adviseMoreTime(RunResult result) {
        long lastFaultNanos = result.ledger().lines().stream()
                .mapToLong(line -> line.entry().at().toNanos())
                .max()
                .orElse(0);
        if (lastFaultNanos <= result.virtualNanos()) {
            return result;
        }
        String advice = "Run for longer, because the run ended before the fault at " + RunText.time(lastFaultNanos);
        List<Verdict> verdicts = new ArrayList<>(result.verdicts());
        for (int check = 0; check < result.scenario().claims().size(); check++) {
            if (verdicts.get(check).isVacuous()
                    && result.scenario().claims().get(check).hasDeadlineBeforeCalm()) {
                verdicts.set(check, verdicts.get(check).advising(advice));
            }
        }
        return result.withVerdicts(result.outcome(), verdicts);
    }

    /// The result of a truncated recording. A violation stands, but a check that waits for something may have passed
    /// later.
    public static RunResult ofBeginning(RunResult result) {
        return excuse(
                result,
                check -> result.mayChangeLater(result.verdicts().get(check)),
                verdict -> withoutFailure(verdict).advising(""));
    }

    /// The result of a run that could not carry out some planned faults, which is vacuous at best. A violation stands,
    /// but a check that waits for something may have needed these faults.
    static RunResult lackingFaults(RunResult result, List<FaultSchedule.Entry> faults) {
        ImmutableList<ExpectationSpec> claims = result.scenario().claims();
        RunResult excused = excuse(
                result,
                check -> check < claims.size() && !claims.get(check).isOfSafety(),
                verdict -> withoutFailure(verdict).advising(""));
        String names = faults.stream().map(FaultSchedule.Entry::text).distinct().collect(Collectors.joining(", "));
        List<Verdict> verdicts = new ArrayList<>(excused.verdicts());
        verdicts.add(Verdict.of(
                        "faults-injected",
                        true,
                        new Judged(0, "fault"),
                        result.virtualNanos(),
                        "a live run cannot carry out " + names)
                .advising("Simulate the scenario with 'dsim run', or leave out its plan with --as-planned=false"));
        return excused.withVerdicts(excused.outcome() == Status.FAIL ? Status.FAIL : Status.VACUOUS, verdicts);
    }

    /// Turns a failed verdict into a vacuous verdict.
    static Verdict withoutFailure(Verdict verdict) {
        return verdict.holds()
                ? verdict
                : new Verdict(
                        verdict.name(),
                        true,
                        0,
                        verdict.atNanos(),
                        verdict.node(),
                        verdict.explanation(),
                        Optional.empty());
    }

    /// Whether a run has checks, and all of them are vacuous.
    public static boolean hasTestedNothing(RunResult result) {
        return !result.verdicts().isEmpty() && result.verdicts().stream().allMatch(Verdict::isVacuous);
    }

    static boolean isUnknownMetric(RunResult result, int check) {
        return hasSeenNothing(result.verdicts().get(check))
                && result.scenario().claims().get(check).limitedMetric().isPresent();
    }

    /// A run that ended before all nodes had started was simply too short, and has no excuse.
    static boolean haveAllStarted(RunResult result) {
        return result.scenario().nodesStartingAfter(Duration.ofNanos(result.virtualNanos())) == 0;
    }

    static boolean hasSeenNothing(Verdict verdict) {
        return verdict.isVacuous()
                && verdict.judged()
                        .filter(judged ->
                                judged.count() == 0 && judged.leftOut().isEmpty())
                        .isPresent();
    }

    /// Replaces the excused verdicts among those that have not passed. The other verdicts and the faults decide the
    /// outcome.
    static RunResult excuse(RunResult result, IntPredicate isExcused, UnaryOperator<Verdict> untested) {
        ImmutableList.Builder<Verdict> verdicts = ImmutableList.builder();
        boolean hasFailed = false;
        boolean lacksEvidence = result.outcome() == Status.VACUOUS
                && (result.ledger().isVacuous() || result.ledger().isIdleFrom(0));
        for (int check = 0; check < result.verdicts().size(); check++) {
            Verdict verdict = result.verdicts().get(check);
            if ((verdict.isVacuous() || !verdict.holds()) && isExcused.test(check)) {
                verdicts.add(untested.apply(verdict));
            } else {
                verdicts.add(verdict);
                hasFailed |= !verdict.holds();
                lacksEvidence |= verdict.isVacuous();
            }
        }
        if (hasFailed) {
            return result.withVerdicts(Status.FAIL, verdicts.build());
        }
        return result.withVerdicts(lacksEvidence ? Status.VACUOUS : Status.PASS, verdicts.build());
    }
}
