package dsim.scenarios.live.report;

import com.google.common.collect.ImmutableMap;
import dsim.fault.FaultSchedule;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.ClockPlan;
import dsim.scenarios.model.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Finds the parts of a scenario that a live run has not applied, for the line "Not tested" and the JSON field
/// `notApplied`.
final class NotApplied {

    private NotApplied() {}

    /// A phrase for each such part, by the part's key in scenarios.
    static ImmutableMap<String, String> in(LivePlan plan, Scenario scenario, boolean areOffsetsApplied) {
        ImmutableMap.Builder<String, String> parts = ImmutableMap.builder();
        if (!plan.hasNetwork() && !scenario.groups().stream().allMatch(LivePlan::usesTcp)) {
            parts.put("network", "the scenario's network (add --with-network)");
        } else if (scenario.groups().stream().anyMatch(LivePlan::usesTcp)) {
            parts.put("network", "the scenario's network and bandwidths on TCP");
        }
        if (!areOffsetsApplied && LivePlan.hasClockOffsets(scenario)) {
            parts.put("clock", "the scenario's clocks");
        } else if (!scenario.groups().stream().allMatch(group -> hasOnlyOffset(group.clock()))) {
            parts.put("clock", "the drift, noise and year of the scenario's clocks");
        }
        if (!plan.isAsPlanned()) {
            if (!scenario.faults().entries().isEmpty()) {
                parts.put("faults", "the faults");
            }
            scenario.chaos().ifPresent(_ -> parts.put("chaos", "the random faults"));
            if (!scenario.workload().isEmpty()) {
                parts.put("workload", "the workload");
            }
        } else if (plan.placement().isPresent()) {
            List<FaultSchedule.Entry> leftOut =
                    new ArrayList<>(scenario.faults().entries());
            leftOut.removeAll(Placement.possibleFaults(scenario));
            if (!leftOut.isEmpty()) {
                parts.put(
                        "faults",
                        "the faults that one process cannot carry out ("
                                + leftOut.stream()
                                        .map(FaultSchedule.Entry::text)
                                        .distinct()
                                        .collect(Collectors.joining(", "))
                                + ")");
            }
            scenario.chaos().ifPresent(_ -> parts.put("chaos", "the random faults"));
        }
        if (plan.placement().isPresent() && !scenario.claims().isEmpty()) {
            parts.put("expect", "the checks, which need a view of all nodes");
        }
        if (plan.placement().isPresent() && !scenario.measures().isEmpty()) {
            parts.put("measure", "the algorithm's metrics of the whole group");
        }
        return parts.buildOrThrow();
    }

    private static boolean hasOnlyOffset(ClockPlan clock) {
        return clock.noise().high().isZero()
                && clock.driftPpb().low() == 0
                && clock.driftPpb().high() == 0
                && clock.year().isEmpty();
    }
}
