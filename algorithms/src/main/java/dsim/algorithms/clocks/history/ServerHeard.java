package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The condition `server-heard`: every running client has corrected its clock in one of its last three
/// synchronizations. A client without a server still stays within its bound, because the bound grows.
public final class ServerHeard implements Condition, StateSink {

    /// On a lossy network, some client misses a single synchronization most of the time.
    private static final int MISSES_MAX = 3;

    private final ImmutableSet<Address> clients;

    /// The running clients, each with the number of its failed synchronizations in a row.
    private final Map<Address, Integer> running = new HashMap<>();

    /// The clients that wait for a usable answer, each with its start or its failed synchronization.
    private final Map<Address, TraceEvent> waiting = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    public ServerHeard(List<Address> clients) {
        this.clients = ImmutableSet.copyOf(clients);
    }

    @Override
    public void on(TraceEvent event) {
        if (!clients.contains(event.node())) {
            return;
        }
        if (event.kind() == TraceEvent.Kind.START) {
            running.put(event.node(), 0);
            waiting.put(event.node(), event.copy());
        } else if (event.subject() instanceof NoEstimate
                && running.merge(event.node(), 1, Integer::sum) >= MISSES_MAX) {
            waiting.put(event.node(), event.copy());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            running.remove(event.node());
            waiting.remove(event.node());
        } else if (event.subject() instanceof Corrected) {
            running.put(event.node(), 0);
            waiting.remove(event.node());
        }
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
                ? "every client has recently corrected its clock"
                : node().host() + " has no usable answer from its server";
    }
}
