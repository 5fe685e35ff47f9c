package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Checks that a condition holds at the end of a run, whatever it was before.
public record Finally(String name, Condition condition) implements Expectation {

    @Override
    public void on(TraceEvent event) {
        condition.on(event);
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        condition.onLostWithConnection(drop);
    }

    @Override
    public void onRetransmission() {
        condition.onRetransmission();
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        condition.onPartsOfFault(parts);
    }

    @Override
    public void onEndOfRun(long endNanos) {
        condition.onEndOfRun(endNanos);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return condition.kinds();
    }

    @Override
    public Verdict verdict(long endNanos) {
        return Verdict.of(
                name,
                condition,
                condition.holds(),
                1,
                endNanos,
                condition.explanation(),
                condition.holds() ? Optional.empty() : condition.cause());
    }
}
