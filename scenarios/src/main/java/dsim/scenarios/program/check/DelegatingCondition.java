package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// A condition that prepares the events for other conditions, and takes its result from one of them.
interface DelegatingCondition extends Condition {

    /// The condition that gives the result at present.
    Condition current();

    @Override
    default boolean holds() {
        return current().holds();
    }

    @Override
    default Optional<Judged> judged() {
        return current().judged();
    }

    @Override
    default String explanation() {
        return current().explanation();
    }

    @Override
    default Address node() {
        return current().node();
    }

    @Override
    default ImmutableList<Address> involved() {
        return current().involved();
    }

    @Override
    default String advice() {
        return current().advice();
    }

    @Override
    default ImmutableList<TraceEvent> facts() {
        return current().facts();
    }
}
