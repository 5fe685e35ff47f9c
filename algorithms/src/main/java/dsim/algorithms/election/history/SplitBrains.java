package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.election.history.Handovers.Overlap;
import dsim.fault.FaultKind;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the nodes that have taken the lead while a partition separated them from a running leader. No announcement can
/// cross a partition, so such an overlap is no handover.
///
/// A `cut` does not count, because it may let the announcement pass. The instant of a resume does not count either,
/// because the resumed node has not yet read the messages that waited for it.
final class SplitBrains {

    /// Two leaders on different sides of a partition.
    ///
    /// @param partition the text of the fault
    /// @param takeover the event with which the second node took the lead
    record Split(Overlap overlap, String partition, TraceEvent takeover) {}

    private final Leadership leadership;
    private final Partitions partitions = new Partitions();
    private final List<Split> splits = new ArrayList<>();
    private ImmutableList<Address> leaders = ImmutableList.of();
    private long nowNanos;
    private long resumedNanos = -1;

    SplitBrains(Leadership leadership) {
        this.leadership = leadership;
    }

    void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        partitions.onPartsOfFault(parts);
    }

    /// Follows an event, which may be the [first instant][Handovers#isNew] of its node's lead.
    void on(TraceEvent event, boolean isNewLeader) {
        // A node that gives up the lead and wins it again in the same instant has led without a break.
        if (event.timeNanos() > nowNanos) {
            nowNanos = event.timeNanos();
            splits.removeIf(split -> !lasts(split));
        }
        boolean takesLead = isNewLeader && !leaders.contains(event.node());
        leaders = leadership.holders();
        if (event.kind() == Kind.RESUME) {
            resumedNanos = nowNanos;
        } else if (event.kind() == Kind.FAULT || event.kind() == Kind.FAULT_END) {
            if (event.faultKind().equals(FaultKind.PARTITION.toString())) {
                partitions.on(event);
            }
        } else if (takesLead && nowNanos != resumedNanos) {
            for (Address leader : leaders) {
                partitions
                        .between(leader, event.node())
                        .map(fault -> new Split(new Overlap(leader, event.node(), nowNanos), fault, event.copy()))
                        .ifPresent(splits::add);
            }
        }
    }

    /// The oldest split whose two nodes still lead.
    Optional<Split> present() {
        return splits.isEmpty()
                ? Optional.empty()
                : splits.stream().filter(this::lasts).findFirst();
    }

    private boolean lasts(Split split) {
        return leaders.contains(split.overlap().first())
                && leaders.contains(split.overlap().second());
    }
}
