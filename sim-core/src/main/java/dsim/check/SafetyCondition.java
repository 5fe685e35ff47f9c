package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** A condition that holds until two events of a {@link Property} contradict each other, and never again. */
abstract class SafetyCondition implements Condition {

    private final String noun;
    private long seen;
    private Optional<String> contradiction = Optional.empty();
    private ImmutableList<Address> nodes = ImmutableList.of();

    /** The noun names what {@link #count} counts. */
    SafetyCondition(String noun) {
        this.noun = noun;
    }

    /** Receives the events up to the first contradiction. */
    abstract void judge(TraceEvent event);

    final void count() {
        seen++;
    }

    final void contradict(Evidence earlier, Evidence later, String explanation) {
        contradiction = Optional.of(explanation);
        nodes = ImmutableList.of(later.node(), earlier.node());
    }

    @Override
    public final void on(TraceEvent event) {
        if (holds()) {
            judge(event);
        }
    }

    @Override
    public final ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public final boolean holds() {
        return contradiction.isEmpty();
    }

    @Override
    public final boolean isVacuous() {
        return seen == 0;
    }

    @Override
    public final String explanation() {
        return contradiction.orElseGet(
                () -> seen == 0 ? "no " + noun + " was seen" : Numbers.counted(seen, noun) + " without a conflict");
    }

    @Override
    public final Address node() {
        return nodes.isEmpty() ? TraceEvent.noNode() : nodes.get(0);
    }

    @Override
    public final ImmutableList<Address> involved() {
        return nodes;
    }
}
