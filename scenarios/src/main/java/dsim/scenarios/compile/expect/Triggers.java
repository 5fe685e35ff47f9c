package dsim.scenarios.compile.expect;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.check.Trigger;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.program.CheckKind;
import java.util.List;
import java.util.Optional;

/// Finds out before a run whether the event after `after:` can happen.
public final class Triggers {

    private Triggers() {}

    /// Whether a check waits for a printed line after an event that a planned fault causes.
    public static boolean awaitsLineAfterPlan(ExpectationSpec spec, FaultSchedule faults) {
        return spec instanceof ExpectationSpec.Eventually claim
                && CheckKind.of(claim.check()).readsLines()
                && faults.entries().stream()
                        .anyMatch(entry -> !entry.isRandom()
                                && mayCause(entry, claim.after().word()));
    }

    public static boolean mayHappen(String word, FaultSchedule faults) {
        return word.equals("start")
                || word.equals("calm")
                || faults.entries().stream().anyMatch(entry -> mayCause(entry, word));
    }

    /// The event after which a check sets its deadline, if no planned fault causes that event.
    public static Optional<Trigger> unplannedEvent(ExpectationSpec spec, FaultSchedule faults) {
        FaultSchedule planned =
                new FaultSchedule(ImmutableList.copyOf(Iterables.filter(faults.entries(), fault -> !fault.isRandom())));
        return spec.trigger().filter(after -> !mayHappen(after.word(), planned));
    }

    /// The times at which these faults start a deadline.
    public static List<Long> timesOf(Trigger after, List<FaultPeriod> faults) {
        if (after.equals(Trigger.START_OF_RUN)) {
            return List.of(0L);
        } else if (after.equals(Trigger.CALM)) {
            return faults.stream().map(FaultPeriod::lastChange).max(Long::compare).stream()
                    .toList();
        }
        return faults.stream()
                .filter(fault -> mayCause(fault.entry(), after.word()))
                .map(fault -> beginsWith(fault.kind(), after.word()) ? fault.from() : fault.to())
                .toList();
    }

    /// The time at which the first deadline of a check would begin if there were no random faults. It is empty if there
    /// would be no deadline, or if the check may take the whole run anyway.
    public static Optional<Long> firstInPlan(ExpectationSpec spec, FaultSchedule faults) {
        if (!(spec instanceof ExpectationSpec.Eventually claim)
                || (claim.after().equals(Trigger.START_OF_RUN) && claim.within().isEmpty())) {
            return Optional.empty();
        }
        List<FaultPeriod> planned = FaultPeriod.expectedIn(faults).stream()
                .filter(fault -> !fault.entry().isRandom())
                .toList();
        return timesOf(claim.after(), planned).stream().min(Long::compare);
    }

    private static boolean mayCause(FaultSchedule.Entry entry, String word) {
        FaultKind kind = entry.fault().kind();
        return beginsWith(kind, word) || (entry.lasting().isPresent() && endsWith(kind, word));
    }

    private static boolean beginsWith(FaultKind kind, String word) {
        return kind.toString().equals(word) || (word.equals("crash") && kind.takesDown());
    }

    private static boolean endsWith(FaultKind kind, String word) {
        return word.equals("heal")
                || (word.equals("restart") && kind.takesDown())
                || (word.equals("resume") && kind.effect() == FaultKind.Effect.FREEZES_NODES);
    }
}
