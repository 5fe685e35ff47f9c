package dsim.scenarios.trial;

import com.google.common.collect.ImmutableList;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import java.io.Serializable;
import java.util.List;

/**
 * The effects of the faults of one run, as far as the verdict of many runs depends on them.
 *
 * @param haveRandomFaultsMissed whether the run had random faults, and none of them had an effect
 * @param isStalled whether the random faults left a check nothing to judge
 * @param mayHideFailure whether a vacuous check has seen something that may be a failure. Such a run is neither left out nor tolerated
 * @param idlePlanned the names of the planned faults that had no effect beside random faults, although they should have one
 */
public record FaultEffects(
        boolean haveRandomFaultsMissed, boolean isStalled, boolean mayHideFailure, ImmutableList<String> idlePlanned)
        implements Serializable {

    private static final Judged NO_DEADLINE = new Judged(0, "deadline");
    private static final Judged NO_RECOVERY = new Judged(0, "missed deadline");
    private static final Judged AMBIGUOUS_ID = new Judged(1, "ambiguous id");

    /**
     * The effects in a run.
     *
     * @param written the scenario before its random faults were drawn
     */
    public static FaultEffects of(RunResult result, Scenario written) {
        boolean haveMissed = written.chaos().isPresent()
                && result.ledger().lines().stream()
                        .skip(written.faults().entries().size())
                        .allMatch(line -> line.affected() == 0);
        return new FaultEffects(
                haveMissed,
                !haveMissed
                        && (written.chaos().isPresent() && lacksOnlyProgress(result, written.hasStorm())
                                || isPlanLate(result)),
                mayHideFailure(result),
                result.ledger().lines().stream()
                        .filter(line -> written.chaos().isPresent() && line.isIdle())
                        .map(FaultReport.Line::entry)
                        .map(FaultEffects::name)
                        .collect(ImmutableList.toImmutableList()));
    }

    /** A missing recovery is suspicious, unless the nodes are still cut off from each other at the end. */
    private static boolean mayHideFailure(RunResult result) {
        List<Judged> open = result.verdicts().stream()
                .filter(Verdict::isVacuous)
                .flatMap(verdict -> verdict.judged().stream())
                .toList();
        return open.contains(AMBIGUOUS_ID)
                || open.contains(NO_RECOVERY)
                        && FaultPeriod.in(result.ledger()).stream()
                                .noneMatch(fault -> fault.kind().cuts() && fault.isInForceAt(result.virtualNanos()));
    }

    /** Whether the run is vacuous, and a planned fault had to wait for the holder of a role, so that its checks may have lacked time. */
    private static boolean isPlanLate(RunResult result) {
        return result.outcome() == Status.VACUOUS
                && result.ledger().lines().stream().anyMatch(line -> {
                    FaultSchedule.Entry fault = line.entry();
                    boolean hasFixedTime = fault.when().isEmpty()
                            && fault.waitForSend().isZero()
                            && fault.fault().singleMessage().isEmpty();
                    return hasFixedTime
                            && line.armedAtNanos().orElse(0) > fault.at().toNanos();
                });
    }

    /**
     * A storm excuses any check that had nothing to judge, and other random faults only a deadline that they have moved into a planned fault.
     * Nothing excuses evidence that dsim could not read or decide.
     */
    private static boolean lacksOnlyProgress(RunResult result, boolean isStorm) {
        return result.outcome() == Status.VACUOUS
                && (isStorm || result.verdicts().stream().anyMatch(Verdict::isVacuous))
                && result.verdicts().stream()
                        .filter(Verdict::isVacuous)
                        .allMatch(verdict -> verdict.judged()
                                .filter(judged -> !judged.equals(NO_RECOVERY))
                                .filter(judged -> isStorm ? judged.isVacuous() : judged.equals(NO_DEADLINE))
                                .isPresent());
    }

    private static String name(FaultSchedule.Entry fault) {
        String time = fault.fault().singleMessage().isPresent()
                ? ""
                : " at " + RunReport.time(fault.at().toNanos());
        return fault.text() + fault.when().map(when -> " when " + when.name()).orElse(time);
    }

    /** Whether it was bad luck if the run is vacuous. */
    public boolean isBadLuck() {
        return (haveRandomFaultsMissed || isStalled) && !mayHideFailure;
    }
}
