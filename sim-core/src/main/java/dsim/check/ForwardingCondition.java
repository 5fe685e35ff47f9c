package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Forwards all calls to another condition. A subclass overrides what it adds.
abstract class ForwardingCondition extends ForwardingSink implements Condition {

    private final Condition condition;
    private final UnaryOperator<Condition> wrap;

    /// Wraps a condition.
    ///
    /// @param wrap adds the same to the condition that [#after] returns
    ForwardingCondition(Condition condition, UnaryOperator<Condition> wrap) {
        super(condition);
        this.condition = condition;
        this.wrap = wrap;
    }

    @Override
    public Optional<Duration> grace() {
        return condition.grace();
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
    public Optional<Judged> judged() {
        return condition.judged();
    }

    @Override
    public Address node() {
        return condition.node();
    }

    @Override
    public ImmutableList<Address> involved() {
        return condition.involved();
    }

    @Override
    public Optional<TraceEvent> cause() {
        return condition.cause();
    }

    @Override
    public boolean isVacuous() {
        return condition.isVacuous() || Condition.super.isVacuous();
    }

    @Override
    public Condition after(Trigger trigger) {
        return wrap.apply(condition.after(trigger));
    }

    @Override
    public long progress() {
        return condition.progress();
    }

    @Override
    public boolean expectsMoreWork() {
        return condition.expectsMoreWork();
    }

    @Override
    public String advice() {
        return condition.advice();
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return condition.facts();
    }
}
