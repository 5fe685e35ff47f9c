package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterDisconnected;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.document.WordList;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the running nodes that should correct their clocks, but have never done so. */
public final class UncorrectedClocks implements TraceSink {
    private static final int NAMES_MAX = 4;

    private final Set<Address> neverCorrected;

    /** Why a node is still waiting, as a clause, and the event that shows it. */
    private record Obstacle(String reason, TraceEvent event) {}

    private final Map<Address, Obstacle> waiting = new TreeMap<>(TrueClocks.SCENARIO_ORDER);

    public UncorrectedClocks(Collection<Address> nodes) {
        this.neverCorrected = new HashSet<>(nodes);
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (!neverCorrected.contains(node)) {
            return;
        }
        if (event.kind() == TraceEvent.Kind.START) {
            note(event, "no exchange with another clock was completed");
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            waiting.remove(node);
        } else if (event.subject() instanceof Corrected) {
            neverCorrected.remove(node);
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

    /** The event that shows why the first clock is not corrected. */
    Optional<TraceEvent> firstObstacle() {
        return waiting.values().stream().findFirst().map(Obstacle::event);
    }

    public ImmutableList<Address> nodes() {
        return ImmutableList.copyOf(waiting.keySet());
    }

    /** Names the clocks in a clause, with their reason if they share one. Empty if all running clocks have been corrected. */
    public Optional<String> inWords() {
        List<String> names = waiting.keySet().stream().map(Address::host).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String subject = WordList.of(names, NAMES_MAX + 1) + (names.size() == 1 ? " is" : " are");
        List<String> reasons =
                waiting.values().stream().map(Obstacle::reason).distinct().toList();
        return Optional.of(subject + " never corrected" + (reasons.size() == 1 ? ": " + reasons.get(0) : ""));
    }
}
