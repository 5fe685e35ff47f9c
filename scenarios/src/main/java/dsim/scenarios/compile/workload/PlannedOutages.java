package dsim.scenarios.compile.workload;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.model.Group;
import java.time.Duration;

/// What a scenario says, before its run, about the nodes that cannot take a request.
public record PlannedOutages(ImmutableList<Group> groups, FaultSchedule faults) {
    public static final PlannedOutages NONE = new PlannedOutages(ImmutableList.of(), FaultSchedule.none());

    /// Whether a node has started before a time, and has not crashed by then. A restarted node may not be ready yet, so
    /// it does not count.
    boolean isRunning(Address node, Duration at) {
        for (Group group : groups) {
            Integer number = group.numbers().get(node);
            if (number != null) {
                Duration start = group.start().of(number - 1);
                return start.compareTo(at) < 0 && !crashesWithin(node, Range.closed(start, at));
            }
        }
        return false;
    }

    private boolean crashesWithin(Address node, Range<Duration> period) {
        return faults.entries().stream().anyMatch(entry -> period.contains(entry.at()) && crashes(entry.fault(), node));
    }

    private static boolean crashes(Fault fault, Address node) {
        return fault.kind().takesDown() && names(fault.targets().getFirst(), node);
    }

    private static boolean names(Target target, Address node) {
        return target instanceof Target.Union union
                ? union.parts().stream().anyMatch(part -> names(part, node))
                : target instanceof Target.Nodes nodes && nodes.addresses().contains(node);
    }
}
