package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The check `same-state` among programs, which may exit. A program that has exited is not compared with programs that
/// go on. Once all have ended, the last states of the programs that exited with status 0 are compared.
final class ProgramStates implements DelegatingCondition, StateSink {

    private final ImmutableSet<Address> members;
    private final Set<Address> up = new HashSet<>();
    private final Condition ofRunning;
    private final Condition ofFinished;

    ProgramStates(List<Address> members) {
        this.members = ImmutableSet.copyOf(members);
        this.ofRunning = Property.sameState(members);
        this.ofFinished = Property.sameState(members);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ProgramObservation.Exited exit) {
            TraceEvent down = new TraceEvent().set(TraceEvent.Kind.CRASH, event.timeNanos(), event.node(), "");
            onRunning(down);
            ofFinished.on(exit.status() == 0 ? event : down);
        } else {
            onRunning(event);
            ofFinished.on(event);
        }
    }

    private void onRunning(TraceEvent event) {
        ofRunning.on(event);
        if (event.kind() == TraceEvent.Kind.START && members.contains(event.node())) {
            up.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            up.remove(event.node());
        }
    }

    @Override
    public Condition current() {
        return up.isEmpty() ? ofFinished : ofRunning;
    }
}
