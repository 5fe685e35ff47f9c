package dsim.sim;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Watches the condition that a fault waits for. It has to receive each event after the condition has received it.
final class FaultCondition implements TraceSink {

    private final Condition condition;
    private final LongConsumer onBegin;

    /// Schedules the fault; present while the fault is due, but its condition is false.
    private Optional<Runnable> waiting = Optional.empty();

    private Address trigger = TraceEvent.noNode();
    private boolean held;
    private boolean isMet;

    FaultCondition(Condition condition, LongConsumer onBegin) {
        this.condition = condition;
        this.onBegin = onBegin;
    }

    @Override
    public void on(TraceEvent event) {
        if (isMet) {
            return;
        }
        boolean heldBefore = held;
        held = holds();
        if (held && !heldBefore) {
            trigger = event.node();
        }
        if (held && waiting.isPresent()) {
            isMet = true;
            waiting.get().run();
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return condition.kinds();
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// A condition that has examined enough starts its fault even if a check would doubt it, as with an ambiguous id.
    private boolean holds() {
        return condition.holds() && !condition.judged().map(Judged::isVacuous).orElseGet(condition::isVacuous);
    }

    /// Returns whether the fault, which is due, begins now.
    ///
    /// @param retry if it does not, this is called once, during the step that makes the condition true
    boolean admits(long nowNanos, Runnable retry) {
        isMet = isMet();
        if (isMet) {
            onBegin.accept(nowNanos);
        } else {
            waiting = Optional.of(retry);
        }
        return isMet;
    }

    /// Whether the fault begins as soon as it is due. Nodes that start at that very instant run before it does.
    boolean isMet() {
        return isMet || holds();
    }

    /// The node whose event has made the condition true, or [TraceEvent#noNode()].
    Address trigger() {
        return trigger;
    }
}
