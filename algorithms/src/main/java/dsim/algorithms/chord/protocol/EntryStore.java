package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Context;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Copy;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Store;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The entries that a member stores: its own entries, copies of its predecessors' entries, and entries on their way to
/// another owner. Of the versions of an entry, the latest one that has arrived is kept.
final class EntryStore {

    private final Peer self;
    private final IdSpace space;
    private final int replicas;
    private final Context<ChordMessage, Timer> context;
    private final Calls calls;
    private final Entries entries;

    /// Entries that belong to a member before this one, and that it may not have yet.
    private final Set<Entries.Slot> toMove = new TreeSet<>();

    /// The last predecessor that was known. If it fails, its entries fall to this member only when another one has
    /// become the predecessor: until then it may be alive.
    private Optional<Peer> before = Optional.empty();

    /// The members that have copies of all own entries.
    private ImmutableList<Peer> holders = ImmutableList.of();

    EntryStore(Peer self, ChordConfig config, Context<ChordMessage, Timer> context, Calls calls) {
        this.self = self;
        this.space = config.format().space();
        this.entries = new Entries(self, config, context);
        this.replicas = config.replicas();
        this.context = context;
        this.calls = calls;
    }

    boolean owns(BigInteger id) {
        return before.isPresent() && space.isWithin(id, before.get().id(), self.id());
    }

    Optional<Entry> any(BigInteger id) {
        return entries.any(id);
    }

    Optional<Entry> get(BigInteger id, String key) {
        return entries.get(new Entries.Slot(id, key));
    }

    /// The version of an entry that this member has.
    private Optional<Entry> stored(Entry entry) {
        return entries.get(entries.slotOf(entry));
    }

    /// All entries but the copies.
    List<Entry> withoutCopies() {
        return entries.stream()
                .filter(entry -> owns(entry.id()) || toMove.contains(entries.slotOf(entry)))
                .toList();
    }

    /// Forgets everything without notice.
    void clear() {
        entries.clear();
        toMove.clear();
        before = Optional.empty();
        holders = ImmutableList.of();
    }

    // ---- changes of the ring

    /// Another predecessor is known: the entries up to it now belong to it, and later ones to this member.
    void onPredecessor(Peer predecessor) {
        List<Entries.Slot> owned =
                entries.slots().filter(slot -> owns(slot.id())).toList();
        before = Optional.of(predecessor);
        owned.stream().filter(slot -> !owns(slot.id())).forEach(toMove::add);
        holders = ImmutableList.of();
    }

    /// Whether this member has ever known a predecessor.
    boolean hasHadPredecessor() {
        return before.isPresent();
    }

    /// Lets all copies travel back to their owners, which store them and copy them to their successors again.
    void returnCopies() {
        toMove.addAll(copies().toList());
    }

    /// Sends entries to their owner, and copies of the own ones to the members behind this one.
    ///
    /// @param successors other members
    void distribute(ImmutableList<Peer> successors) {
        toMove.removeIf(slot -> owns(slot.id()) || entries.get(slot).isEmpty());
        if (!toMove.isEmpty()) {
            move(toMove.stream().flatMap(slot -> entries.get(slot).stream()).toList());
        }
        ImmutableList<Peer> next = successors.subList(0, Math.min(successors.size(), replicas - 1));
        ImmutableList<Peer> present = holders;
        holders = next;
        for (Peer peer : next) {
            if (!present.contains(peer)) {
                copy(peer, own());
            }
        }
    }

    private List<Entry> own() {
        return entries.stream().filter(entry -> owns(entry.id())).toList();
    }

    /// Sends entries to the predecessor, which owns them or passes them on.
    private void move(List<Entry> some) {
        before.filter(owner -> !owner.equals(self))
                .ifPresent(owner -> Entry.batches(some)
                        .forEach(batch ->
                                calls.ask(self, owner, new Store(batch), _ -> batch.forEach(this::onMoved), () -> {})));
    }

    private void onMoved(Entry entry) {
        if (stored(entry).equals(Optional.of(entry))) {
            toMove.remove(entries.slotOf(entry));
        }
    }

    /// A member that does not answer gets all copies later.
    private void copy(Peer holder, List<Entry> some) {
        for (ImmutableList<Entry> batch : Entry.batches(some)) {
            calls.ask(self, holder, new Copy(batch), _ -> {}, () -> onSilence(holder));
        }
    }

    private void onSilence(Peer holder) {
        holders = ChordMember.without(holders, holder);
    }

    // ---- requests

    /// Stores entries and their copies.
    ///
    /// @param successors other members
    /// @param onStored is called when as many members as possible hold the entries, up to [ChordConfig#replicas]
    void onStore(ImmutableList<Entry> stored, ImmutableList<Peer> successors, Runnable onStored) {
        ImmutableList<Entry> changed = stored.stream().map(this::versioned).collect(ImmutableList.toImmutableList());
        changed.forEach(this::put);
        List<Entry> ofOthers =
                changed.stream().filter(entry -> !owns(entry.id())).toList();
        ofOthers.forEach(entry -> toMove.add(entries.slotOf(entry)));
        move(ofOthers);
        copy(successors.iterator(), replicas - 1, new Copy(changed), onStored);
    }

    /// An entry from a client replaces the present one; one from another member may be older.
    private Entry versioned(Entry entry) {
        if (entry.version() > 0) {
            return entry;
        }
        long present = stored(entry).map(Entry::version).orElse(0L);
        long version = Math.max(context.now().toEpochMilli(), present + 1);
        return new Entry(entry.id(), entry.key(), entry.value(), version);
    }

    /// Sends copies to one member after the other, until enough have answered or none is left.
    private void copy(Iterator<Peer> peers, int missing, Copy copies, Runnable onEnd) {
        if (missing == 0 || !peers.hasNext()) {
            onEnd.run();
            return;
        }
        Peer holder = peers.next();
        calls.ask(self, holder, copies, _ -> copy(peers, missing - 1, copies, onEnd), () -> {
            onSilence(holder);
            copy(peers, missing, copies, onEnd);
        });
    }

    /// Stores copies. A new owner may have missed the latest version of some, and gets it.
    void onCopy(Peer owner, ImmutableList<Entry> copies) {
        copies.forEach(this::put);
        List<Entry> newer = copies.stream()
                .flatMap(copy -> stored(copy).filter(present -> present.version() > copy.version()).stream())
                .toList();
        Entry.batches(newer).forEach(batch -> calls.send(self, owner, new Store(batch)));
    }

    private void put(Entry entry) {
        if (stored(entry)
                .filter(present -> present.version() >= entry.version())
                .isEmpty()) {
            entries.put(entry);
        }
    }

    // ---- copies that others hold now

    private Stream<Entries.Slot> copies() {
        return entries.slots().filter(slot -> !owns(slot.id()) && !toMove.contains(slot));
    }

    /// The copy whose owner is the farthest away: after joins, it is the first one that others hold instead.
    Optional<BigInteger> farthestCopy() {
        return copies().map(Entries.Slot::id).max(Comparator.comparing(id -> space.distance(id, self.id())));
    }

    /// Drops the copies of an owner that has enough members between it and this one.
    void onNeighbours(Peer owner, Neighbours neighbours) {
        if (neighbours.predecessor().isPresent()
                && neighbours.successors().stream().limit(replicas - 1L).noneMatch(self::equals)) {
            BigInteger from = neighbours.predecessor().get().id();
            copies().filter(slot -> space.isWithin(slot.id(), from, owner.id()))
                    .toList()
                    .forEach(entries::remove);
        }
    }
}
