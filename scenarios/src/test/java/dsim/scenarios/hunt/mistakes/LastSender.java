package dsim.scenarios.hunt.mistakes;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.RoleTracker;
import dsim.trace.TraceEvent;

/// A role that changes hands all the time, and that any earlier fault may give to another node.
final class LastSender implements RoleTracker {

    private ImmutableList<Address> holders = ImmutableList.of();

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND) {
            holders = ImmutableList.of(event.node());
        }
    }

    @Override
    public ImmutableList<Address> holders() {
        return holders;
    }
}
