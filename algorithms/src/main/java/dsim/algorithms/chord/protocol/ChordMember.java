package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Context;
import dsim.algorithms.chord.protocol.ChordConfig.Lookups;
import dsim.algorithms.chord.protocol.ChordConfig.Rules;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Copy;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Done;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Fetch;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Fetched;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindOwner;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindRecursively;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Found;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FoundRecursively;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Leaving;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Notify;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Store;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.NotJoined;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One member of the ring: its neighbours, fingers and entries.
///
/// Sources: I. Stoica et al., _Chord_, SIGCOMM 2001 and IEEE/ACM Trans. Networking 11(1), 2003. With [Rules#CORRECTED]:
/// P. Zave, _Reasoning about identifier spaces: How to make Chord correct_, IEEE Trans. Software Engineering
/// 43(12), 2017. Departures: a lookup ends when the owner has answered; a member that has lost all others asks them
/// again.
final class ChordMember {

    private static final int CANDIDATES = 8;
    private static final int RECURSIVE_PATIENCE = 20;

    final Peer self;
    private final IdSpace space;
    private final ChordConfig config;
    private final Context<ChordMessage, Timer> context;
    private final Calls calls;

    private Optional<Peer> predecessor = Optional.empty();
    private ImmutableList<Peer> successors = ImmutableList.of();

    private final FingerTable fingers;
    private int nextFinger;

    /// Former successors that did not answer, the latest first.
    private final Deque<Peer> silent = new ArrayDeque<>();

    /// The fingers as this member has last reported them to the checks.
    private ImmutableList<Peer> emitted = ImmutableList.of();

    private final EntryStore entries;

    ChordMember(Peer self, IdSpace space, ChordConfig config, Context<ChordMessage, Timer> context, Calls calls) {
        this.self = self;
        this.space = space;
        this.config = config;
        this.context = context;
        this.calls = calls;
        this.entries = new EntryStore(self, config, context, calls);
        this.fingers = new FingerTable(self, space);
    }

    boolean isMember() {
        return !successors.isEmpty();
    }

    // ---- lookups, in the paper's order

    /// Finds the owner of an identifier. In an iterative lookup, [Search] asks each member on the way for its
    /// [#closest].
    void findSuccessor(BigInteger id, Consumer<LookupResult> onResult) {
        Found own = closest(id);
        if (config.lookups() == Lookups.ITERATIVE || !own.owners().isEmpty()) {
            new Search(space, calls, self, id, onResult).next(own);
        } else {
            findRecursively(id, own, onResult);
        }
    }

    /// The owner of an identifier if this member knows it, and members that are closer.
    Found closest(BigInteger id) {
        if (owns(id)) {
            return new Found(list(Iterables.concat(ImmutableList.of(self), successors)), ImmutableList.of());
        }
        int owner = Iterables.indexOf(successors, peer -> space.isWithin(id, self.id(), peer.id()));
        ImmutableList<Peer> owners = owner < 0 ? ImmutableList.of() : successors.subList(owner, successors.size());
        return new Found(owners, closestPrecedingNode(id));
    }

    /// The known member that most closely precedes an identifier, followed by the next best members in case it has
    /// failed.
    private ImmutableList<Peer> closestPrecedingNode(BigInteger id) {
        List<Peer> closer = new ArrayList<>(fingers.preceding(id, CANDIDATES));
        for (Peer peer : successors) {
            if (space.isBetween(peer.id(), self.id(), id) && !closer.contains(peer)) {
                closer.add(peer);
            }
        }
        closer.sort(space.closestTo(id));
        return ImmutableList.copyOf(closer);
    }

    private boolean owns(BigInteger id) {
        return entries.owns(id) || successors.getFirst().equals(self);
    }

    /// Like [#findSuccessor], but ignores a failed lookup.
    private void findOwner(BigInteger id, Consumer<Peer> onOwner) {
        findSuccessor(id, found -> found.owner().ifPresent(onOwner));
    }

    // ---- joining and stabilization, in the paper's order

    /// Begins a ring of its own.
    void create() {
        link(Optional.empty(), ImmutableList.of(self));
    }

    /// Joins through a member of which only the address may be known.
    void join(Peer contact, Runnable onFailure) {
        enter(contact, () -> {
            context.emit(new NotJoined(self, "no member answered"));
            onFailure.run();
        });
    }

    private void enter(Peer contact, Runnable onFailure) {
        Search search = new Search(space, calls, self, self.id(), found -> onOwnSuccessor(found.owners(), onFailure));
        search.next(new Found(ImmutableList.of(), ImmutableList.of(contact)));
    }

    private void onOwnSuccessor(ImmutableList<Peer> owners, Runnable onFailure) {
        if (owners.isEmpty() || owners.getFirst().equals(self)) {
            onFailure.run();
        } else if (config.rules() == Rules.ORIGINAL) {
            link(Optional.empty(), ImmutableList.of(owners.getFirst()));
        } else {
            askNeighbours(owners.getFirst(), (successor, its) -> adopt(Optional.empty(), successor, its), onFailure);
        }
    }

    /// Does the periodic work of a member.
    void repair() {
        stabilize();
        checkPredecessor();
        fixFingers();
        entries.distribute(without(successors, self));
    }

    /// Asks the successor for its predecessor, which may be a closer successor.
    private void stabilize() {
        Peer successor = successors.getFirst();
        if (successor.equals(self)) {
            predecessor.ifPresentOrElse(other -> link(predecessor, ImmutableList.of(other)), this::findRing);
        } else {
            askNeighbours(successor, this::onSuccessor, () -> onSilentSuccessor(successor));
        }
    }

    private void onSuccessor(Peer successor, Neighbours neighbours) {
        if (!isMember() || !successors.getFirst().equals(successor)) {
            return;
        }
        ImmutableList<Peer> present = successorListFrom(successor, neighbours);
        Optional<Peer> closer =
                neighbours.predecessor().filter(peer -> space.isBetween(peer.id(), self.id(), successor.id()));
        if (closer.isEmpty()) {
            adopt(predecessor, successor, neighbours);
        } else if (config.rules() == Rules.ORIGINAL || config.bug() == ChordConfig.Bug.UNCHECKED_POINTER) {
            link(predecessor, list(Iterables.concat(ImmutableList.of(closer.get()), present)));
            calls.send(self, closer.get(), new Notify());
        } else {
            link(predecessor, present);
            askNeighbours(
                    closer.get(), (alive, its) -> adopt(predecessor, alive, its), () -> onSilentCandidate(successor));
        }
    }

    /// Notifies the present `successor`, because a closer candidate has not answered.
    private void onSilentCandidate(Peer successor) {
        if (!hasLeft()) {
            calls.send(self, successor, new Notify());
        }
    }

    /// Takes a successor that has answered, followed by its successor list, and notifies it.
    private void adopt(Optional<Peer> before, Peer successor, Neighbours its) {
        link(before, successorListFrom(successor, its));
        calls.send(self, successor, new Notify());
    }

    private void onNotify(Peer candidate) {
        if (predecessor.isEmpty()
                || space.isBetween(candidate.id(), predecessor.get().id(), self.id())) {
            link(Optional.of(candidate), successors);
        }
    }

    /// Looks up the owner of one finger. The near fingers, which start at or before the successor, need no lookup,
    /// because the successor owns them. After each round over the other fingers, the member also checks the copies that
    /// it holds.
    private void fixFingers() {
        int nearFingers = fingers.setNearFingers(successors.getFirst());
        int following = Math.max(nearFingers, nextFinger + 1);
        boolean isRoundOver = following >= fingers.size();
        if (isRoundOver) {
            entries.farthestCopy().ifPresent(this::checkCopies);
        }
        if (nearFingers < fingers.size()) {
            nextFinger = isRoundOver ? nearFingers : following;
            fixFinger(config.refresh() == ChordConfig.Refresh.RANDOM ? randomFingerFrom(nearFingers) : nextFinger);
        } else if (config.reportAllFingers()) {
            emitFingers();
        }
    }

    private int randomFingerFrom(int first) {
        return first + context.random("finger").below(fingers.size() - first);
    }

    private void fixFinger(int k) {
        findOwner(fingers.start(k), owner -> {
            fingers.set(k, owner);
            emitFingers();
        });
    }

    /// Forgets a predecessor that does not answer.
    private void checkPredecessor() {
        Peer asked = predecessor.orElse(self);
        if (!asked.equals(self)) {
            askNeighbours(asked, (_, _) -> {}, () -> onSilentPredecessor(asked));
        }
    }

    // ---- beginning within a complete ring, and leaving

    /// Becomes a member of a ring that is complete already.
    ///
    /// @param ring all members, in the order of their identifiers
    void createWithin(ImmutableList<Peer> ring) {
        int place = self.positionIn(ring);
        int size = ring.size();
        ImmutableList.Builder<Peer> next = ImmutableList.builder();
        for (int i = 1; i <= Math.min(config.successors(), Math.max(1, size - 1)); i++) {
            next.add(ring.get((place + i) % size));
        }
        fingers.setAll(ring);
        link(Optional.of(ring.get((place + size - 1) % size)), next.build());
        emitFingers();
    }

    /// Leaves gracefully: links the neighbours to each other and sends the entries to the successor.
    void leave() {
        successors.stream().filter(peer -> !peer.equals(self)).findFirst().ifPresent(next -> {
            Entry.batches(entries.withoutCopies()).forEach(batch -> calls.send(self, next, new Store(batch)));
            calls.send(self, next, new Leaving(predecessor, successors));
        });
        predecessor
                .filter(peer -> !peer.equals(self))
                .ifPresent(before -> calls.send(self, before, new Leaving(predecessor, successors)));
        forget();
    }

    /// Ends the membership and deletes all entries.
    void forget() {
        context.emit(new Left(self));
        predecessor = Optional.empty();
        successors = ImmutableList.of();
        entries.clear();
        fingers.clear();
    }

    private void onLeaving(Peer leaver, Leaving leaving) {
        ImmutableList<Peer> left = without(successors, leaver);
        Iterable<Peer> next = successors.getFirst().equals(leaver) ? leaving.successors() : ImmutableList.of();
        Optional<Peer> before = predecessor.equals(Optional.of(leaver)) ? leaving.predecessor() : predecessor;
        link(before.filter(peer -> !peer.equals(self)), list(Iterables.concat(next, left, ImmutableList.of(self))));
    }

    // ---- failures, and the upkeep of the tables

    /// Whether this member has left the ring since it made a call that now times out.
    private boolean hasLeft() {
        return config.stayAway() && !isMember();
    }

    private void onSilentSuccessor(Peer successor) {
        if (hasLeft()) {
            return;
        }
        drop(successor);
        if (isMember() && !successors.getFirst().equals(successor)) {
            repair();
        }
    }

    private void onSilentPredecessor(Peer asked) {
        if (predecessor.equals(Optional.of(asked))) {
            link(Optional.empty(), successors);
        }
    }

    private void askNeighbours(Peer peer, BiConsumer<Peer, Neighbours> onAnswer, Runnable onSilence) {
        calls.ask(self, peer, new GetNeighbours(), answer -> onAnswer.accept(peer, (Neighbours) answer), onSilence);
    }

    /// Asks the owner of `id` whether this member should still hold a copy, because other members may have joined
    /// between them.
    private void checkCopies(BigInteger id) {
        findOwner(id, owner -> askNeighbours(owner, entries::onNeighbours, () -> {}));
    }

    private void emitFingers() {
        ImmutableList<Peer> others = fingers.others();
        if (!others.equals(emitted)) {
            emitted = others;
            context.emit(new Fingers(self, emitted));
        }
    }

    /// Tries to enter the ring again through a former successor, because a member that is alone may only have been cut
    /// off for a while.
    private void findRing() {
        if (!silent.isEmpty()) {
            Peer former = silent.removeFirst();
            silent.addLast(former);
            enter(former, () -> {});
        }
    }

    /// Removes a silent peer from the neighbours and the fingers.
    private void drop(Peer peer) {
        fingers.remove(peer);
        if (config.rules() != Rules.ORIGINAL && !silent.contains(peer)) {
            silent.addFirst(peer);
            if (silent.size() > config.successors()) {
                silent.removeLast();
            }
        }
        ImmutableList<Peer> left = without(successors, peer);
        link(predecessor.filter(before -> !before.equals(peer)), left.isEmpty() ? lastResort(peer) : left);
    }

    /// Returns the successor list after the last successor has died: any other known member. The original protocol has
    /// no way back to the ring, and keeps `dead`.
    private ImmutableList<Peer> lastResort(Peer dead) {
        Optional<Peer> other = Stream.concat(fingers.others().stream(), predecessor.stream())
                .filter(peer -> !peer.equals(self) && !peer.equals(dead))
                .findFirst();
        return ImmutableList.of(other.map(peer -> config.rules() == Rules.ORIGINAL ? dead : peer)
                .orElse(self));
    }

    /// The successor, followed by its own successors.
    private ImmutableList<Peer> successorListFrom(Peer successor, Neighbours neighbours) {
        return list(Iterables.concat(ImmutableList.of(successor), neighbours.successors()));
    }

    /// Makes a successor list of `peers`. The list contains no peer twice, and ends before this member.
    private ImmutableList<Peer> list(Iterable<Peer> peers) {
        List<Peer> list = new ArrayList<>();
        for (Peer peer : peers) {
            if ((peer.equals(self) && !list.isEmpty()) || list.size() == config.successors()) {
                break;
            } else if (!list.contains(peer)) {
                list.add(peer);
            }
        }
        return ImmutableList.copyOf(list);
    }

    static ImmutableList<Peer> without(ImmutableList<Peer> peers, Peer one) {
        return ImmutableList.copyOf(Iterables.filter(peers, peer -> !peer.equals(one)));
    }

    private void link(Optional<Peer> before, ImmutableList<Peer> next) {
        if (!before.equals(predecessor) || !next.equals(successors)) {
            boolean hasNewPredecessor = before.isPresent() && !before.equals(predecessor);
            // A neighbour that fills a gap may have restarted, or joined during the failure, and so may lack entries.
            boolean isGapFilled = (hasNewPredecessor && predecessor.isEmpty() && entries.hasHadPredecessor())
                    || (silent.contains(next.getFirst()) && !successors.contains(next.getFirst()));
            predecessor = before;
            successors = next;
            context.emit(new Linked(self, predecessor, successors));
            if (hasNewPredecessor) {
                entries.onPredecessor(before.get());
            }
            if (isGapFilled && config.recover()) {
                entries.returnCopies();
            }
            entries.distribute(without(successors, self));
        }
    }

    // ---- recursive lookups

    private void findRecursively(BigInteger id, Found own, Consumer<LookupResult> onResult) {
        long call = calls.await(
                own.closer().getFirst().address(),
                config.answerWithin().multipliedBy(RECURSIVE_PATIENCE),
                answer -> {
                    FoundRecursively found = (FoundRecursively) answer;
                    onResult.accept(new LookupResult(found.owners(), found.path(), 0));
                },
                () -> onResult.accept(LookupResult.FAILED));
        passOn(new FindRecursively(id, self, call, ImmutableList.of()), own.closer());
    }

    private void passOn(FindRecursively lookup, ImmutableList<Peer> candidates) {
        if (!candidates.isEmpty()) {
            calls.ask(
                    self,
                    candidates.getFirst(),
                    lookup,
                    _ -> {},
                    () -> passOn(lookup, candidates.subList(1, candidates.size())));
        }
    }

    private void onFindRecursively(FindRecursively lookup) {
        Found found = closest(lookup.id());
        ImmutableList<Peer> path =
                ImmutableList.<Peer>builder().addAll(lookup.path()).add(self).build();
        if (!found.owners().isEmpty()) {
            Envelope origin = new Envelope(self.id(), lookup.origin(), lookup.originCall(), lookup);
            calls.answer(lookup.origin().address(), self, origin, new FoundRecursively(found.owners(), path));
        } else {
            passOn(new FindRecursively(lookup.id(), lookup.origin(), lookup.originCall(), path), found.closer());
        }
    }

    // ---- requests

    /// Carries out a request of another member, and calls back if it has an answer.
    void onRequest(Envelope request, Consumer<Body> onAnswer) {
        Body body = request.body();
        if (body instanceof FindOwner find) {
            onAnswer.accept(closest(find.id()));
        } else if (body instanceof GetNeighbours) {
            onAnswer.accept(new Neighbours(predecessor, successors));
        } else if (body instanceof Fetch fetch) {
            onAnswer.accept(new Fetched(entries.any(fetch.id())));
        } else if (body instanceof Body.FetchKey fetch) {
            onAnswer.accept(new Fetched(entries.get(fetch.id(), fetch.key())));
        } else if (body instanceof FindRecursively lookup) {
            onFindRecursively(lookup);
            onAnswer.accept(new Done());
        } else if (body instanceof Store store) {
            entries.onStore(store.entries(), without(successors, self), () -> onAnswer.accept(new Done()));
        } else if (body instanceof Copy copy) {
            entries.onCopy(request.from(), copy.entries());
            onAnswer.accept(new Done());
        } else if (body instanceof Removal delete) {
            ImmutableList<Entry> removal = ImmutableList.of(delete.entry());
            entries.onStore(removal, without(successors, self), () -> onAnswer.accept(new Done()));
        } else if (body instanceof Notify) {
            onNotify(request.from());
        } else if (body instanceof Leaving leaving) {
            onLeaving(request.from(), leaving);
        }
    }
}
