package dsim.algorithms.chord.history;

import com.google.common.collect.Iterables;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.IdSpace;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Says which fingers the last join has changed. A newcomer takes over the identifiers after the member that precedes
/// it when it joins. A finger that starts there is recorded as soon as it points at the newcomer, so later failures
/// neither add nor remove a change.
public final class LastJoin implements StateSink {
    private static final int NAMES_MAX = 5;

    /// The first join of a member, with the fingers of earlier members that have changed so far.
    private record Join(int number, Peer before, Peer newcomer, Map<Peer, FingerSpan> changes) {}

    private final IdSpace space;
    private final RingView ring;
    private final SequencedMap<Peer, Join> joins = new LinkedHashMap<>();

    /// The ring must receive each event before this object does.
    public LastJoin(IdSpace space, RingView ring) {
        this.space = space;
        this.ring = ring;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Linked linked) {
            // A live node learns of other processes only through its successors.
            Peer before = linked.self();
            for (Peer successor : linked.successors()) {
                onMember(before, successor);
                before = successor;
            }
            onMember(ring.before(linked.self()), linked.self());
            linked.successors().stream().limit(1).forEach(first -> onFinger(linked.self(), first));
        } else if (event.subject() instanceof Fingers table) {
            table.fingers().forEach(finger -> onFinger(table.self(), finger));
        }
    }

    private void onMember(Peer before, Peer member) {
        joins.computeIfAbsent(
                member, _ -> new Join(joins.size(), before, member, new TreeMap<>(Comparator.comparing(Peer::id))));
    }

    private void onFinger(Peer member, Peer finger) {
        Join own = joins.get(member);
        Join join = joins.get(finger);
        if (own != null && join != null && own.number < join.number) {
            int first = space.distance(member.id(), join.before.id()).bitLength();
            int end = space.distance(member.id(), finger.id()).bitLength();
            if (first < end) {
                join.changes.put(member, new FingerSpan(first, end, finger));
            }
        }
    }

    /// Empty if no join has changed a finger.
    public String inWords(Function<Peer, String> name) {
        for (Join join : joins.sequencedValues().reversed()) {
            List<String> changes = new ArrayList<>();
            join.changes.forEach((member, span) -> changes.add(span.numbers() + " of " + name.apply(member)));
            if (!changes.isEmpty()) {
                return "The join of " + name.apply(join.newcomer) + " has changed these fingers: "
                        + String.join(", ", Iterables.limit(changes, NAMES_MAX))
                        + (changes.size() > NAMES_MAX ? " and more" : "") + ".";
            }
        }
        return "";
    }
}
