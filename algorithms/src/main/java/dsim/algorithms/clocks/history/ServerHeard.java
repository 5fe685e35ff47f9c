package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The condition {@code server-heard}: the latest synchronization of every running client has succeeded. A client without a server still
 * stays within its bound, because the bound grows.
 */
public final class ServerHeard implements Condition {

    private final ImmutableSet<Address> clients;
    private final Set<Address> running = new HashSet<>();

    /** The clients that wait for a usable answer, each with its start or its failed synchronization. */
    private final Map<Address, TraceEvent> waiting = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    public ServerHeard(List<Address> clients) {
        this.clients = ImmutableSet.copyOf(clients);
    }

    @Override
    public void on(TraceEvent event) {
        if (!clients.contains(event.node())) {
            return;
        }
        if (event.kind() == TraceEvent.Kind.START || event.subject() instanceof NoEstimate) {
            running.add(event.node());
            waiting.put(event.node(), event.copy());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            running.remove(event.node());
            waiting.remove(event.node());
        } else if (event.subject() instanceof Corrected) {
            waiting.remove(event.node());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public boolean holds() {
        return !running.isEmpty() && waiting.isEmpty();
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(running.size(), "client"));
    }

    @Override
    public Address node() {
        return waiting.keySet().stream().findFirst().orElse(TraceEvent.noNode());
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return waiting.values().stream().limit(1).collect(ImmutableList.toImmutableList());
    }

    @Override
    public String explanation() {
        if (running.isEmpty()) {
            return "no client is running";
        }
        return holds()
                ? "the latest synchronization of every client has succeeded"
                : node().host() + " has no usable answer from its server";
    }
}
