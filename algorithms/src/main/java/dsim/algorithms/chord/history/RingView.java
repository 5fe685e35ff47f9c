package dsim.algorithms.chord.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Dropped;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Stored;
import dsim.algorithms.chord.protocol.Peer;
import dsim.check.Measurement;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// All live members with their pointers and entries, as an observer sees them who knows every node. It receives each
/// event before its readers do.
public final class RingView implements StateSink {

    private final TreeMap<BigInteger, Linked> members = new TreeMap<>();

    /// For each member, the identifiers that it holds, each as often as it has keys.
    private final Map<BigInteger, Multiset<BigInteger>> entries = new HashMap<>();

    private final Set<Address> nodes = new HashSet<>();
    private final Map<Peer, TraceEvent> lastLinks = new HashMap<>();
    private final Map<Address, String> outside = new LinkedHashMap<>();
    private long changes;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Linked linked) {
            members.put(linked.self().id(), linked);
            lastLinks.put(linked.self(), event.copy());
            outside.remove(event.node());
            changes++;
        } else if (event.subject() instanceof ChordObservation.NotJoined failed) {
            outside.put(event.node(), failed.reason());
        } else if (event.subject() instanceof Left left) {
            remove(left.self().id());
        } else if (event.subject() instanceof Stored stored) {
            heldBy(stored.self().id()).setCount(stored.id(), 1);
            changes++;
        } else if (event.subject() instanceof ChordObservation.IdentifierShared shared) {
            heldBy(shared.self().id()).setCount(shared.id(), shared.keys());
            changes++;
        } else if (event.subject() instanceof Dropped dropped) {
            heldBy(dropped.self().id()).setCount(dropped.id(), 0);
            changes++;
        } else if (event.kind() == TraceEvent.Kind.START) {
            nodes.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            outside.remove(event.node());
            String host = event.node().host();
            members.values().stream()
                    .map(Linked::self)
                    .filter(self -> self.address().host().equals(host))
                    .map(Peer::id)
                    .toList()
                    .forEach(this::remove);
        }
    }

    private Multiset<BigInteger> heldBy(BigInteger member) {
        return entries.computeIfAbsent(member, _ -> HashMultiset.create());
    }

    private void remove(BigInteger id) {
        members.remove(id);
        entries.remove(id);
        changes++;
    }

    /// Grows with every change.
    long changes() {
        return changes;
    }

    public Collection<Linked> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    /// The running nodes that have tried to join in vain, each with its reason.
    public Map<Address, String> outside() {
        return outside;
    }

    /// The event in which a member last reported its pointers.
    Optional<TraceEvent> lastLinks(Peer member) {
        return Optional.ofNullable(lastLinks.get(member));
    }

    boolean isMember(BigInteger id) {
        return members.containsKey(id);
    }

    /// Whether a member belongs to this run. In a live ring, others run in other processes, and nothing is known of
    /// them.
    public boolean isObserved(Peer peer) {
        return nodes.contains(peer.address());
    }

    /// The identifiers of the entries that a member holds.
    Set<BigInteger> entriesOf(BigInteger member) {
        return Collections.unmodifiableSet(heldBy(member).elementSet());
    }

    /// The first live member at or behind an identifier, which owns it.
    public Optional<Peer> owner(BigInteger id) {
        Map.Entry<BigInteger, Linked> next = members.ceilingEntry(id);
        return Optional.ofNullable(next == null ? members.firstEntry() : next)
                .map(entry -> entry.getValue().self());
    }

    /// The live member before a live member, whatever their pointers say.
    Peer before(Peer member) {
        Map.Entry<BigInteger, Linked> lower = members.lowerEntry(member.id());
        return (lower == null ? members.lastEntry() : lower).getValue().self();
    }

    /// The first successor of a member that is alive.
    Optional<Linked> next(Linked member) {
        return member.successors().stream()
                .map(peer -> members.get(peer.id()))
                .filter(found -> found != null)
                .findFirst();
    }

    /// `chord.keys`: how many entries each live member owns; the mean, and beside it quantiles.
    public Measurement load() {
        Map<BigInteger, Integer> load = new HashMap<>();
        members.keySet().forEach(member -> load.put(member, 0));
        Map<BigInteger, Integer> keys = new HashMap<>();
        members.keySet()
                .forEach(member ->
                        heldBy(member).entrySet().forEach(id -> keys.merge(id.getElement(), id.getCount(), Math::max)));
        keys.forEach((id, count) -> load.merge(owner(id).orElseThrow().id(), count, Integer::sum));
        double[] owned = load.values().stream()
                .mapToDouble(Integer::doubleValue)
                .sorted()
                .toArray();
        if (owned.length == 0) {
            return Measurement.NONE;
        }
        double mean = Arrays.stream(owned).average().orElseThrow();
        return Measurement.of(
                owned.length,
                mean,
                ImmutableMap.of(
                        "mean", mean,
                        "p1", owned[(int) (0.01 * (owned.length - 1))],
                        "p99", owned[(int) (0.99 * (owned.length - 1))],
                        "most", owned[owned.length - 1]));
    }
}
