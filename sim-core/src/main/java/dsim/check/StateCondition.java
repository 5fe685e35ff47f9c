package dsim.check;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The result of [Condition#of] and [Condition#reading].
final class StateCondition<S extends TraceSink> extends ForwardingSink implements Condition {
    private final S state;
    private final Predicate<S> holds;
    private final Function<S, String> explanation;
    private final Function<S, Optional<Address>> node;

    StateCondition(
            TraceSink receiver,
            S state,
            Predicate<S> holds,
            Function<S, String> explanation,
            Function<S, Optional<Address>> node) {
        super(receiver);
        this.state = state;
        this.holds = holds;
        this.explanation = explanation;
        this.node = node;
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return state.kinds();
    }

    @Override
    public boolean holds() {
        return holds.test(state);
    }

    @Override
    public String explanation() {
        return explanation.apply(state);
    }

    @Override
    public Address node() {
        return node.apply(state).orElse(TraceEvent.noNode());
    }
}
