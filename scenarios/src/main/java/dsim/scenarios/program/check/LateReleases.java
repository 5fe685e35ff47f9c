package dsim.scenarios.program.check;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Mutual exclusion among programs, many of which hand a lock on and then print that they have released it. A thread
/// switch between the two delays only the line. So after a holder has sent a message and is interrupted, other events
/// wait briefly for its release.
final class LateReleases implements DelegatingCondition {

    /// Longer than the stalls of a thread can be in a row.
    private static final long WAIT_NANOS = 150_000_000;

    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(Sets.union(STATE_CHANGES, ImmutableSet.of(TraceEvent.Kind.SEND)));

    private final Condition exclusion = Property.mutualExclusion();
    private final SetMultimap<Address, String> locks = HashMultimap.create();
    private final Set<Address> haveSent = new HashSet<>();

    /// The interruption of a holder, and the events since.
    private final List<TraceEvent> waiting = new ArrayList<>();

    private Optional<TraceEvent> cause = Optional.empty();

    @Override
    public void on(TraceEvent event) {
        if (waiting.isEmpty()) {
            judge(event);
            return;
        }
        TraceEvent interruption = waiting.getFirst();
        if (event.timeNanos() > interruption.timeNanos() + WAIT_NANOS
                || event.subject() instanceof ProgramObservation.Waiting) {
            resume();
            on(event);
        } else if (event.subject() instanceof Property.Released released
                && event.node().equals(interruption.node())
                && locks.containsEntry(event.node(), released.lock())) {
            judge(event);
            resume();
        } else {
            waiting.add(event.copy());
        }
    }

    private void resume() {
        List<TraceEvent> events = List.copyOf(waiting.subList(1, waiting.size()));
        waiting.clear();
        events.forEach(this::on);
    }

    private void judge(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.SEND) {
            haveSent.add(node);
            return;
        } else if (event.subject() instanceof Property.Acquired acquired) {
            locks.put(node, acquired.lock());
            haveSent.remove(node);
        } else if (event.subject() instanceof Property.Released released) {
            locks.remove(node, released.lock());
        } else if (event.subject() instanceof ProgramObservation.Preempted
                && locks.containsKey(node)
                && haveSent.contains(node)) {
            waiting.add(event.copy());
        }
        exclusion.on(event);
        if (cause.isEmpty() && !holds()) {
            cause = Optional.of(event.copy());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public Condition current() {
        return exclusion;
    }

    @Override
    public Optional<TraceEvent> cause() {
        return cause;
    }
}
