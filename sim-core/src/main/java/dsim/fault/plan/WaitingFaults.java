package dsim.fault.plan;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which planned faults of a run have to wait, because random faults have left the role that they aim at
/// without a clear holder.
public final class WaitingFaults {

    private final Targets targets;
    private boolean hasRandomFault;

    /// The planned faults that are due, but have not begun, in the order in which they became due.
    private final List<FaultSchedule.Entry> waiting = new ArrayList<>();

    /// The faults that were still waiting when their restart or heal came. They never begin, because nothing would end
    /// them.
    private final List<FaultSchedule.Entry> overtaken = new ArrayList<>();

    /// The nodes that stay down until a planned restart.
    private final Set<Address> awaitingRestart = new LinkedHashSet<>();

    private boolean isAwaitingHeal;

    public WaitingFaults(Targets targets) {
        this.targets = targets;
    }

    /// Notes the nodes that a fault has taken down.
    public void onCrash(FaultSchedule.Entry fault, List<Address> nodes) {
        if (!fault.isRandom() && fault.lasting().isEmpty()) {
            awaitingRestart.addAll(nodes);
        }
    }

    /// Returns whether a fault that is due begins now. Otherwise, ask again when it no longer [#mustWait].
    public boolean admits(FaultSchedule.Entry fault) {
        hasRandomFault |= fault.isRandom();
        if (!mustWait(fault)) {
            if (!fault.isRandom()) {
                onBegin(fault);
            }
            return true;
        } else if (!waiting.contains(fault) && !overtaken.contains(fault)) {
            waiting.add(fault);
        }
        return false;
    }

    private void onBegin(FaultSchedule.Entry planned) {
        overtaken.addAll(waitingToBeEndedBy(planned));
        waiting.removeAll(overtaken);
        waiting.remove(planned);
        restartedBy(planned).forEach(awaitingRestart::remove);
        if (endsCuts(planned)) {
            isAwaitingHeal = false;
        } else if (planned.fault().kind().cuts() && planned.lasting().isEmpty()) {
            isAwaitingHeal = true;
        }
    }

    private Stream<FaultSchedule.Entry> waitingBefore(FaultSchedule.Entry entry) {
        return waiting.subList(0, waiting.contains(entry) ? waiting.indexOf(entry) : waiting.size()).stream();
    }

    /// The waiting faults that a restart or a heal may be meant to end. A restart of nodes that are all down already
    /// means none of them.
    private List<FaultSchedule.Entry> waitingToBeEndedBy(FaultSchedule.Entry ending) {
        if (!endsCuts(ending) && awaitingRestart.containsAll(restartedBy(ending))) {
            return List.of();
        }
        return waitingBefore(ending)
                .filter(fault -> Holds.mayEnd(ending.fault(), fault))
                .toList();
    }

    private static boolean endsCuts(FaultSchedule.Entry entry) {
        return entry.fault().kind().undoes(FaultKind.CUT);
    }

    private List<Address> restartedBy(FaultSchedule.Entry entry) {
        return entry.fault() instanceof Fault.Restart restart
                ? targets.nodes(restart.nodes(), entry, Optional.empty())
                : ImmutableList.of();
    }

    private boolean endsFaultInForce(FaultSchedule.Entry entry) {
        return endsCuts(entry) ? isAwaitingHeal : restartedBy(entry).stream().anyMatch(awaitingRestart::contains);
    }

    /// Whether a planned fault has to wait for the next holder of its role, because random faults may have removed the
    /// holder. A fault that refers to an earlier fault, as a restart does, waits as long as the earlier fault. But a
    /// restart or a heal does not wait if it also ends a fault that is in force, because that fault may be the reason
    /// why the role has no holder.
    public boolean mustWait(FaultSchedule.Entry entry) {
        if (!hasRandomFault || entry.isRandom()) {
            return false;
        }
        Fault fault = entry.fault();
        boolean followsWaitingFault = Targets.usesLastCrashed(fault)
                ? waitingBefore(entry).anyMatch(Targets::setsLastCrashed)
                : !waitingToBeEndedBy(entry).isEmpty() && !endsFaultInForce(entry);
        return followsWaitingFault
                || overtaken.contains(entry)
                || (!entry.mayBeIdle() && Targets.leavesOf(fault).anyMatch(this::isUnsettledRole));
    }

    /// A deposed leader that a random fault has cut off still claims the role, but the plan means only one leader.
    private boolean isUnsettledRole(Target target) {
        if (!(target instanceof Target.Holders role)) {
            return false;
        }
        int count = targets.holdersOf(role.role()).size();
        return count == 0 || (count > 1 && role.role().equals("leader"));
    }
}
