package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.FaultSchedule.Entry;
import dsim.fault.Target;
import java.time.Duration;

/// Keeps a storm of `edition: 1` away from the planned faults, so that its records replay. Later storms give way during
/// the run.
final class FirstEditionStorm {

    private FirstEditionStorm() {}

    /// Removes the crashes that would defeat a planned fault. A planned crash would miss a node that is already down,
    /// and that node would then restart. A planned restart of `last-crashed` would miss its node, which would then stay
    /// down for ever.
    static FaultSchedule beside(FaultSchedule planned, FaultSchedule drawn) {
        return new FaultSchedule(drawn.entries().stream()
                .filter(fault -> !fault.fault().kind().takesDown()
                        || !(spansPlannedCrash(fault, planned) || isBeforeUseOfLastCrash(fault.at(), planned)))
                .collect(ImmutableList.toImmutableList()));
    }

    private static boolean spansPlannedCrash(Entry fault, FaultSchedule planned) {
        Duration end = fault.at().plus(fault.lasting().orElseThrow());
        return planned.entries().stream()
                .filter(entry ->
                        entry.fault().kind().takesDown() && entry.when().isEmpty())
                .anyMatch(entry ->
                        fault.at().compareTo(entry.at()) <= 0 && entry.at().compareTo(end) <= 0);
    }

    private static boolean isBeforeUseOfLastCrash(Duration at, FaultSchedule planned) {
        return planned.entries().stream()
                        .anyMatch(entry ->
                                entry.fault().kind().takesDown() && entry.at().compareTo(at) <= 0)
                && planned.entries().stream()
                        .anyMatch(entry -> entry.fault().kind().scope() == FaultKind.Scope.NODES
                                && entry.fault().targets().getFirst() instanceof Target.LastCrashed
                                && (entry.when().isPresent() || entry.at().compareTo(at) >= 0));
    }
}
