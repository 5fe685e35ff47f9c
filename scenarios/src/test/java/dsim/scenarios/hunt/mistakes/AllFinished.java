package dsim.scenarios.hunt.mistakes;

import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.check.Condition;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;

/// Holds when every node has emitted [Finished].
final class AllFinished implements Condition {

    record Finished() implements Observation {}

    private final List<Address> waiting;

    AllFinished(List<Address> nodes) {
        waiting = new ArrayList<>(nodes);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Finished) {
            waiting.remove(event.node());
        }
    }

    @Override
    public boolean holds() {
        return waiting.isEmpty();
    }

    @Override
    public String explanation() {
        return waiting.size() + " of the nodes have not finished";
    }
}
