package dsim.algorithms.chord.protocol;

import dsim.actor.Context;
import dsim.algorithms.chord.protocol.ChordObservation.Dropped;
import dsim.algorithms.chord.protocol.ChordObservation.Stored;
import java.math.BigInteger;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The entries of a member, in the order of their identifiers. Keys with the same identifier each keep their own entry.
final class Entries {

    /// The place of an entry. Its key is empty if the ring does not [separate keys][ChordConfig#separatesKeys].
    record Slot(BigInteger id, String key) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            return id.equals(other.id) ? key.compareTo(other.key) : id.compareTo(other.id);
        }
    }

    private final NavigableMap<Slot, Entry> entries = new TreeMap<>();
    private final Peer self;
    private final boolean separatesKeys;
    private final Context<?, ?> context;

    Entries(Peer self, ChordConfig config, Context<?, ?> context) {
        this.self = self;
        this.separatesKeys = config.separatesKeys();
        this.context = context;
    }

    Slot slotOf(Entry entry) {
        if (entry.isRemovalOfAnyKey()) {
            return anySlot(entry.id());
        }
        return new Slot(entry.id(), separatesKeys ? entry.key() : "");
    }

    /// The slot that is meant by a request without a key.
    private Slot anySlot(BigInteger id) {
        return sharing(id).isEmpty() ? new Slot(id, "") : sharing(id).lastKey();
    }

    private SortedMap<Slot, Entry> sharing(BigInteger id) {
        return entries.subMap(new Slot(id, ""), new Slot(id.add(BigInteger.ONE), ""));
    }

    Optional<Entry> get(Slot slot) {
        return Optional.ofNullable(entries.get(slot));
    }

    Optional<Entry> any(BigInteger id) {
        return get(anySlot(id));
    }

    Stream<Slot> slots() {
        return entries.keySet().stream();
    }

    Stream<Entry> stream() {
        return entries.values().stream();
    }

    void put(Entry entry) {
        if (!entry.equals(entries.put(slotOf(entry), entry))) {
            report(entry.id(), sharing(entry.id()).size() > 1);
        }
    }

    void remove(Slot slot) {
        if (entries.remove(slot) != null) {
            report(slot.id(), !sharing(slot.id()).isEmpty());
        }
    }

    /// Forgets everything without notice.
    void clear() {
        entries.clear();
    }

    private void report(BigInteger id, boolean isShared) {
        int keys = (int) sharing(id).values().stream()
                .filter(entry -> !entry.isRemoved())
                .count();
        context.emit(keys == 0 ? new Dropped(self, id) : new Stored(self, id));
        if (isShared) {
            context.emit(new ChordObservation.IdentifierShared(self, id, keys));
        }
    }
}
