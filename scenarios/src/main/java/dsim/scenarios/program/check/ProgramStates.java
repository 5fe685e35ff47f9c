package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The check {@code same-state} among programs, which may exit. A program that has exited is not compared with programs
 * that go on. Once all have ended, the last states of the programs that exited with status 0 are compared.
 */
final class ProgramStates implements Condition, StateSink {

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

    private Condition current() {
        return up.isEmpty() ? ofFinished : ofRunning;
    }

    @Override
    public boolean holds() {
        return current().holds();
    }

    @Override
    public Optional<Judged> judged() {
        return current().judged();
    }

    @Override
    public String explanation() {
        return current().explanation();
    }

    @Override
    public Address node() {
        return current().node();
    }

    @Override
    public ImmutableList<Address> involved() {
        return current().involved();
    }

    @Override
    public String advice() {
        return current().advice();
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return current().facts();
    }
}
