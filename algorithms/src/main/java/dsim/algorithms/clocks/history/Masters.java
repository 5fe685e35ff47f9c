package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.check.RoleTracker;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The live nodes that poll the others: the role `master`, and the check `one-master`.
public final class Masters implements RoleTracker, Condition, StateSink {

    private final Set<Address> masters = new LinkedHashSet<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof BecameMaster) {
            masters.add(event.node());
        } else if (event.subject() instanceof GaveWay || event.kind() == TraceEvent.Kind.CRASH) {
            masters.remove(event.node());
        }
    }

    @Override
    public ImmutableList<Address> holders() {
        return ImmutableList.copyOf(masters);
    }

    @Override
    public boolean holds() {
        return masters.size() == 1;
    }

    @Override
    public ImmutableList<Address> involved() {
        return holders();
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(masters.size(), "master"));
    }

    @Override
    public String explanation() {
        if (masters.isEmpty()) {
            return "no node is master";
        }
        return masters.stream().map(Address::host).collect(Collectors.joining(" and "))
                + (holds() ? " polls" : " are masters at the same time");
    }
}
