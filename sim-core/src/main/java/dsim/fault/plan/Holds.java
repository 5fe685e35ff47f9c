package dsim.fault.plan;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Knows which faults keep which nodes down or paused. A fault is named by its position in the schedule.
public final class Holds {

    private final FaultSchedule schedule;
    private final Map<Integer, Set<Address>> held = new LinkedHashMap<>();

    public Holds(FaultSchedule schedule) {
        this.schedule = schedule;
    }

    public void begin(int fault, List<Address> nodes) {
        held.put(fault, new LinkedHashSet<>(nodes));
    }

    /// Ends a fault, and returns the nodes that may run again. Of overlapping pauses, the last to end resumes the node.
    public List<Address> end(int fault) {
        List<Address> nodes = new ArrayList<>(held.getOrDefault(fault, ImmutableSet.of()));
        held.remove(fault);
        held.values().forEach(nodes::removeAll);
        return nodes;
    }

    /// Ends the hold of all faults on a node, since it crashes or starts again.
    public void release(Address node) {
        held.values().forEach(nodes -> nodes.remove(node));
    }

    /// Whether a fault has to leave a node alone, because the fault is random and a planned fault holds the node.
    public boolean spares(FaultSchedule.Entry fault, Address node) {
        return fault.isRandom() && isHeld(node, holder -> !holder.isRandom());
    }

    /// Whether a node is down only by chance, so that a planned fault has to treat it as running.
    public boolean isUpInPlan(FaultSchedule.Entry fault, Address node) {
        return !fault.isRandom()
                && isHeld(
                        node,
                        holder -> holder.isRandom() && holder.fault().kind().takesDown());
    }

    private boolean isHeld(Address node, Predicate<FaultSchedule.Entry> isHolder) {
        return held.entrySet().stream()
                .anyMatch(hold -> hold.getValue().contains(node)
                        && isHolder.test(schedule.entries().get(hold.getKey())));
    }

    /// Whether a restart or a heal is of the kind that ends a fault which has no duration of its own.
    public static boolean mayEnd(Fault ending, FaultSchedule.Entry fault) {
        return fault.lasting().isEmpty() && ending.kind().undoes(fault.fault().kind());
    }
}
