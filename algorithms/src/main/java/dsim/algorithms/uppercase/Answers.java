package dsim.algorithms.uppercase;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Every client that asked has an answer: `answered`.
final class Answers implements Condition {

    private final Set<Address> asked = new HashSet<>();
    private final Set<Address> waiting = new LinkedHashSet<>();

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Asked) {
            asked.add(event.node());
            waiting.add(event.node()); // a restarted client asks again
        } else if (event.subject() instanceof Answered) {
            waiting.remove(event.node());
        }
    }

    @Override
    public boolean holds() {
        return !asked.isEmpty() && waiting.isEmpty();
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(asked.size(), "client"));
    }

    @Override
    public String explanation() {
        return asked.size() - waiting.size() + " of " + asked.size() + " clients have an answer"
                + (waiting.isEmpty() ? "" : ", but " + waiting.iterator().next().host() + " does not");
    }
}
