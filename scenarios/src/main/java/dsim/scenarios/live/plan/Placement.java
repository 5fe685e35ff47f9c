package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.fault.plan.Targets;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.show.diagram.GroupPicture;
import dsim.trace.TraceSink;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// The nodes that this process runs, if other processes run the rest of a scenario.
///
/// @param local the names of this process's nodes
/// @param origins where the user has written the address of each node, for error messages; empty in a replay
/// @param actorsKnow whether the actors are told that other processes run some nodes; never so in recordings up to
///     release 0.13.0
/// @param processBase see [dsim.actor.HostContext#processBase]
public record Placement(
        ImmutableSet<String> local, ImmutableMap<String, String> origins, boolean actorsKnow, long processBase) {

    /// Whether this process runs a node, which is given as events name it.
    public boolean runs(Address node) {
        return local.contains(node.host());
    }

    /// Tells the pictures among the sinks of a run that they will see only the local nodes.
    public void limit(List<TraceSink> sinks) {
        Iterables.filter(sinks, GroupPicture.class).forEach(picture -> picture.limitTo(local));
    }

    /// The local nodes, for a sentence.
    public String names() {
        return String.join(", ", local);
    }

    /// The crashes, restarts and pauses of named nodes at fixed times. Each process applies them to its own nodes.
    public static ImmutableList<FaultSchedule.Entry> possibleFaults(Scenario scenario) {
        return faultsOf(scenario, _ -> true);
    }

    /// The possible faults that hit a local node.
    public FaultSchedule faults(Scenario scenario) {
        return new FaultSchedule(faultsOf(scenario, this::runs));
    }

    private static ImmutableList<FaultSchedule.Entry> faultsOf(Scenario scenario, Predicate<Address> isWanted) {
        ImmutableList.Builder<FaultSchedule.Entry> kept = ImmutableList.builder();
        List<Address> lastCrashed = List.of();
        boolean hasCrashOfPlan = false;
        for (FaultSchedule.Entry entry : ImmutableList.sortedCopyOf(
                Comparator.comparing(FaultSchedule.Entry::at), scenario.faults().entries())) {
            List<Address> nodes = namedNodes(entry, lastCrashed);
            if (entry.fault().kind().effect() == FaultKind.Effect.STOPS_NODES
                    && Targets.setsLastCrashed(entry)
                    && !(entry.isAdded() && hasCrashOfPlan)) {
                hasCrashOfPlan |= !entry.isAdded();
                lastCrashed = nodes;
            }
            if (nodes.stream().anyMatch(isWanted)) {
                kept.add(entry);
            }
        }
        return kept.build();
    }

    /// The nodes that a fault hits; none if a process cannot carry out the fault on its own.
    private static List<Address> namedNodes(FaultSchedule.Entry entry, List<Address> lastCrashed) {
        boolean hasFixedTime = entry.when().isEmpty() && entry.waitForSend().isZero();
        if (!hasFixedTime
                || !UnsupportedFaults.EFFECTS.contains(entry.fault().kind().effect())) {
            return List.of();
        }
        Target target = ((Fault.OfNodes) entry.fault()).nodes();
        if (target instanceof Target.Nodes named) {
            return named.addresses();
        }
        return target instanceof Target.LastCrashed ? lastCrashed : List.of();
    }
}
