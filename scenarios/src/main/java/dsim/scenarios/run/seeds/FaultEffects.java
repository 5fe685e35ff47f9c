package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import java.io.Serializable;

/// The effects of the faults of one run, as far as the verdict of many runs depends on them.
///
/// @param haveRandomFaultsMissed whether the run had random faults, and none of them had an effect
/// @param isStalled whether the random faults left a check nothing to judge
/// @param mayHideFailure whether a vacuous check has seen something that may be a failure. Such a run is neither left
///     out nor tolerated
/// @param idlePlanned the names of the planned faults that had no effect beside random faults, although they should
///     have one
public record FaultEffects(
        boolean haveRandomFaultsMissed, boolean isStalled, boolean mayHideFailure, ImmutableList<String> idlePlanned)
        implements Serializable {

    /// The effects in a run.
    ///
    /// @param written the scenario before its random faults were drawn
    static FaultEffects of(RunResult result, Scenario written) {
        boolean haveMissed = written.chaos().isPresent()
                && result.ledger().lines().stream()
                        .skip(written.faults().entries().size())
                        .allMatch(line -> line.affected() == 0);
        return new FaultEffects(
                haveMissed,
                !haveMissed
                        && ((written.chaos().isPresent() && lacksOnlyProgress(result, written.hasStorm()))
                                || isPlanLate(result)),
                mayHideFailure(result),
                result.ledger().lines().stream()
                        .filter(line -> written.chaos().isPresent() && line.isIdle())
                        .map(FaultReport.Line::entry)
                        .map(FaultEffects::name)
                        .collect(ImmutableList.toImmutableList()));
    }

    private static boolean mayHideFailure(RunResult result) {
        return result.verdicts().stream()
                .filter(Verdict::isVacuous)
                .flatMap(verdict -> verdict.judged().stream())
                .map(Judged::doubt)
                .anyMatch(doubt -> doubt == Judged.Doubt.NO_RECOVERY || doubt == Judged.Doubt.AMBIGUOUS_ID);
    }

    /// Whether the run is vacuous, and a planned fault had to wait for the holder of a role, so that its checks may
    /// have lacked time.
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

    /// A storm excuses any check that had nothing to judge, and other random faults only a deadline that they have
    /// moved into a planned fault. Nothing excuses evidence that dsim could not read or decide.
    private static boolean lacksOnlyProgress(RunResult result, boolean isStorm) {
        return result.outcome() == Status.VACUOUS
                && (isStorm || result.verdicts().stream().anyMatch(Verdict::isVacuous))
                && result.verdicts().stream()
                        .filter(Verdict::isVacuous)
                        .allMatch(verdict -> verdict.judged()
                                .filter(judged -> switch (judged.doubt()) {
                                    case NONE -> isStorm && judged.isVacuous();
                                    case LATE_RECOVERY -> true;
                                    case NO_RECOVERY, SEPARATED, AMBIGUOUS_ID -> false;
                                })
                                .isPresent());
    }

    private static String name(FaultSchedule.Entry fault) {
        String time = fault.fault().singleMessage().isPresent()
                ? ""
                : " at " + RunText.time(fault.at().toNanos());
        return fault.text() + fault.when().map(when -> " when " + when.name()).orElse(time);
    }

    /// These effects, with the suspicion that a run of the plan alone has raised.
    FaultEffects and(RunResult plan) {
        return new FaultEffects(haveRandomFaultsMissed, isStalled, mayHideFailure || mayHideFailure(plan), idlePlanned);
    }

    /// Whether it was bad luck if the run is vacuous.
    public boolean isBadLuck() {
        return (haveRandomFaultsMissed || isStalled) && !mayHideFailure;
    }
}
