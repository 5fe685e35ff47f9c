package dsim.algorithms.chord.metrics;

import com.google.common.collect.Iterables;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Says which fingers the last join has changed. These are the fingers of other members that now point at the newcomer. */
final class LastJoin implements TraceSink {
    private static final int NAMES_MAX = 5;

    /** The members in the order in which they became known. A live node learns of other processes only through its pointers. */
    private final Set<Peer> arrivals = new LinkedHashSet<>();

    private boolean hasCrash;

    @Override
    public void on(TraceEvent event) {
        hasCrash |= event.kind() == TraceEvent.Kind.CRASH;
        if (event.subject() instanceof Linked linked) {
            arrivals.addAll(linked.successors());
            arrivals.add(linked.self());
        }
    }

    /** Empty if no finger points at a member that came later than the finger's own member. */
    String inWords(RingView ring, FingerTables fingers, Function<Peer, String> name) {
        List<Peer> earlier = new ArrayList<>(arrivals);
        while (!earlier.isEmpty()) {
            Peer newcomer = earlier.remove(earlier.size() - 1);
            if (ring.isObserved(newcomer) && !ring.isMember(newcomer.id())) {
                continue;
            }
            Set<Peer> present = new HashSet<>(earlier);
            List<String> changes = ring.members().stream()
                    .filter(member -> present.contains(member.self()))
                    .flatMap(member -> fingers.spans(member).stream()
                            .filter(span -> span.finger().equals(newcomer))
                            .map(span -> span.numbers() + " of " + name.apply(member.self())))
                    .toList();
            if (!changes.isEmpty()) {
                return "The join of " + name.apply(newcomer) + " has changed these fingers"
                        + (hasCrash ? " of the running nodes: " : ": ")
                        + String.join(", ", Iterables.limit(changes, NAMES_MAX))
                        + (changes.size() > NAMES_MAX ? " and more" : "")
                        + ".";
            }
        }
        return "";
    }
}
