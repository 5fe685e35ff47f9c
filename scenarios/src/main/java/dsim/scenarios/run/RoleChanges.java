package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.RoleTracker;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;

/// Records the holders of a role over time. The changes of one instant count as one, unless a fault hits a node just
/// after it has taken the role. Must be called after the role tracker.
final class RoleChanges implements TraceSink {

    private final String role;
    private final RoleTracker tracker;
    private final boolean isLive;
    private final List<RoleChange> changes = new ArrayList<>();

    /// The holders after the last event.
    private ImmutableList<Address> holders = ImmutableList.of();

    /// Whether the last change came from the step of a node, and not from a fault.
    private boolean wasObserved;

    RoleChanges(String role, RoleTracker tracker, boolean isLive) {
        this.isLive = isLive;
        this.role = role;
        this.tracker = tracker;
    }

    @Override
    public void on(TraceEvent event) {
        ImmutableList<Address> now = tracker.holders();
        if (isLive && now.isEmpty()) {
            now = tracker.holderElsewhere()
                    .map(name -> ImmutableList.of(Address.of(name, 1)))
                    .orElse(now);
        }
        if (now.equals(holders)) {
            return;
        }
        holders = now;
        long nowNanos = event.timeNanos();
        int last = changes.size() - 1;
        boolean isHitAfterStep =
                wasObserved && (event.kind() == TraceEvent.Kind.CRASH || event.kind() == TraceEvent.Kind.PAUSE);
        wasObserved = event.kind() == TraceEvent.Kind.OBSERVATION || !STATE_CHANGES.contains(event.kind());
        if (last >= 0 && changes.get(last).atNanos() == nowNanos && !isHitAfterStep) {
            changes.remove(last);
        }
        if (!now.equals(before())) {
            changes.add(new RoleChange(nowNanos, role, now));
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return Sets.immutableEnumSet(Sets.union(STATE_CHANGES, tracker.kinds()));
    }

    private ImmutableList<Address> before() {
        return changes.isEmpty() ? ImmutableList.of() : changes.getLast().holders();
    }

    ImmutableList<RoleChange> changes() {
        return ImmutableList.copyOf(changes);
    }
}
