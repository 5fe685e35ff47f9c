package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/** The result of {@link Condition#involving}. */
record InvolvingCondition(Condition condition, Supplier<? extends Collection<Address>> nodes) implements Condition {

    @Override
    public ImmutableList<Address> involved() {
        return ImmutableList.copyOf(nodes.get());
    }

    @Override
    public void on(TraceEvent event) {
        condition.on(event);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return condition.kinds();
    }

    @Override
    public boolean holds() {
        return condition.holds();
    }

    @Override
    public String explanation() {
        return condition.explanation();
    }

    @Override
    public Address node() {
        return condition.node();
    }

    @Override
    public Optional<TraceEvent> cause() {
        return condition.cause();
    }

    @Override
    public boolean isVacuous() {
        return condition.isVacuous();
    }

    @Override
    public Condition after(Trigger trigger) {
        return condition.after(trigger).involving(nodes);
    }
}
