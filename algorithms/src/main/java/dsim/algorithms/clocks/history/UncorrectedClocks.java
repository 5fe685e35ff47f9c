package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterDisconnected;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.document.WordList;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks the running nodes that have never corrected their clocks, or will never do so again. A caller asks about the
/// nodes that should have done so.
public final class UncorrectedClocks {
    private static final int NAMES_MAX = 4;

    private final Set<Address> corrected = new HashSet<>();

    /// Why a node is still waiting, as a clause, and the event that shows it.
    private record Obstacle(String reason, TraceEvent event) {}

    private final Map<Address, Obstacle> waiting = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    /// The running slaves that have lost their master after a correction.
    private final Set<Address> abandoned = new TreeSet<>(TrueClocks.SCENARIO_ORDER);

    void on(TraceEvent event) {
        Address node = event.node();
        if (corrected.contains(node)) {
            if (event.subject() instanceof MasterDisconnected) {
                abandoned.add(node);
            } else if (event.kind() == TraceEvent.Kind.CRASH || event.subject() instanceof Corrected) {
                abandoned.remove(node);
            }
            return;
        }
        if (event.kind() == TraceEvent.Kind.START) {
            note(event, "no exchange with another clock was completed");
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            waiting.remove(node);
        } else if (event.subject() instanceof Corrected) {
            corrected.add(node);
            waiting.remove(node);
        } else if (event.subject() instanceof Estimated) {
            note(event, "the run ends before the last exchange of the round");
        } else if (event.subject() instanceof NoEstimate none) {
            note(event, "no usable answer came from " + none.server().name());
        } else if (event.subject() instanceof MasterDisconnected lost) {
            note(event, "the connection to " + lost.master().name() + " failed, and a slave connects only once");
        }
    }

    private void note(TraceEvent event, String reason) {
        waiting.put(event.node(), new Obstacle(reason, event.copy()));
    }

    /// The event that shows why the first clock is not corrected.
    Optional<TraceEvent> firstObstacle(Set<Address> nodes) {
        return Maps.filterKeys(waiting, nodes::contains).values().stream()
                .findFirst()
                .map(Obstacle::event);
    }

    public ImmutableList<Address> among(Set<Address> nodes) {
        return waiting.keySet().stream().filter(nodes::contains).collect(ImmutableList.toImmutableList());
    }

    /// A sentence about the slaves that have lost their master after a correction; empty if there are none.
    public String abandonedInWords() {
        List<String> names = abandoned.stream().map(Address::host).toList();
        return names.isEmpty()
                ? ""
                : "The master has lost " + WordList.of(names, NAMES_MAX + 1)
                        + ": a slave connects only once, so nothing would correct a drift any more.";
    }

    /// Names the clocks in a clause, with their reason if they share one. Empty if all running clocks have been
    /// corrected.
    public Optional<String> inWords(Set<Address> nodes) {
        List<String> names = among(nodes).stream().map(Address::host).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String subject = WordList.of(names, NAMES_MAX + 1) + (names.size() == 1 ? " is" : " are");
        List<String> reasons = Maps.filterKeys(waiting, nodes::contains).values().stream()
                .map(Obstacle::reason)
                .distinct()
                .toList();
        return Optional.of(subject + " never corrected" + (reasons.size() == 1 ? ": " + reasons.getFirst() : ""));
    }
}
