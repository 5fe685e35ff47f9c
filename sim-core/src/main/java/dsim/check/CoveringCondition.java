package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The result of [Condition#covering].
final class CoveringCondition extends ForwardingCondition {

    private final ImmutableSet<Address> nodes;
    private final Predicate<Object> entry;
    private final ImmutableSet<TraceEvent.Kind> forwarded;
    private final Set<Address> leftOut = new LinkedHashSet<>();
    private final Set<Address> seen = new HashSet<>();

    CoveringCondition(Condition condition, ImmutableSet<Address> nodes, Predicate<Object> entry) {
        super(condition, next -> next.covering(nodes, entry));
        this.nodes = nodes;
        this.entry = entry;
        this.forwarded = condition.kinds();
    }

    @Override
    public void on(TraceEvent event) {
        if (forwarded.contains(event.kind())) {
            super.on(event);
        }
        if (event.kind() == TraceEvent.Kind.START && nodes.contains(event.node())) {
            leftOut.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            leftOut.remove(event.node());
        } else if (event.kind() == TraceEvent.Kind.OBSERVATION
                && entry.test(event.subject())
                && nodes.contains(event.node())) {
            seen.add(event.node());
            leftOut.remove(event.node());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return Sets.immutableEnumSet(Sets.union(forwarded, STATE_CHANGES));
    }

    @Override
    public Optional<Judged> judged() {
        Judged others = super.judged().orElseGet(() -> new Judged(seen.size(), "node"));
        return Optional.of(new Judged(others.count(), others.noun(), ImmutableList.copyOf(leftOut)));
    }
}
