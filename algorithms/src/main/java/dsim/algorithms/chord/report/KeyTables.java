package dsim.algorithms.chord.report;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordObservation.Dropped;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Stored;
import dsim.algorithms.chord.protocol.Entry;
import dsim.algorithms.chord.protocol.Peer;
import dsim.check.Operation;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Lists the keys that each member holds.
final class KeyTables implements MessageSink {

    private static final int ROWS_MAX = 8;
    private static final int KEY_LENGTH_MAX = 26;

    private final ChordConfig config;
    private final Map<Peer, TreeSet<BigInteger>> held = new HashMap<>();
    private final SetMultimap<BigInteger, String> keys = LinkedHashMultimap.create();

    KeyTables(ChordConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Operation.Write write) {
            keys.put(config.idOf(write.key()), write.key());
        } else if (event.subject() instanceof Operation.Remove remove
                && keys.get(config.idOf(remove.key())).size() > 1) {
            keys.remove(config.idOf(remove.key()), remove.key());
        } else if (event.subject() instanceof Envelope envelope) {
            entriesIn(envelope.body()).stream()
                    .filter(entry -> !entry.key().isEmpty() && !entry.isRemoved())
                    .forEach(entry -> keys.put(entry.id(), entry.key()));
        } else if (event.subject() instanceof Stored stored) {
            heldBy(stored.self()).add(stored.id());
        } else if (event.subject() instanceof Dropped dropped) {
            heldBy(dropped.self()).remove(dropped.id());
        } else if (event.subject() instanceof Left left) {
            held.remove(left.self());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            held.keySet().removeIf(member -> member.address().equals(event.node()));
        }
    }

    private static ImmutableList<Entry> entriesIn(Body message) {
        if (message instanceof Body.Store store) {
            return store.entries();
        }
        return message instanceof Body.Copy copy ? copy.entries() : ImmutableList.of();
    }

    boolean holds(Peer member, BigInteger id) {
        return heldBy(member).contains(id);
    }

    private NavigableSet<BigInteger> heldBy(Peer member) {
        return held.computeIfAbsent(member, _ -> new TreeSet<>());
    }

    /// The first keys of a member, clockwise from its predecessor, so that its own keys come before its copies.
    Table of(Linked member) {
        NavigableSet<BigInteger> ids = heldBy(member.self());
        BigInteger from = member.predecessor().orElse(member.self()).id();
        String title = "It holds " + Numbers.counted(ids.size(), "key") + (ids.size() > ROWS_MAX ? ", such as" : "");
        return Table.of(
                        "",
                        title,
                        Iterables.limit(Iterables.concat(ids.tailSet(from, false), ids.headSet(from, true)), ROWS_MAX))
                .words(
                        "",
                        "key",
                        id -> Ascii.truncate(
                                keys.containsKey(id) ? String.join(", ", keys.get(id)) : "–", KEY_LENGTH_MAX, "…"))
                .words("", "id", Peer::text)
                .words("", "as", id -> role(member, id))
                .build();
    }

    /// A member without a predecessor cannot tell which keys it owns.
    private String role(Linked member, BigInteger id) {
        return member.predecessor()
                .map(before -> config.format()
                                .space()
                                .isWithin(id, before.id(), member.self().id())
                        ? "owner"
                        : "copy")
                .orElse("–");
    }
}
