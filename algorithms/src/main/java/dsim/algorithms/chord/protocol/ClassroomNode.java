package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Request;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Joined;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.ChordObservation.NotJoined;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A node of the ring that the course builds: a newcomer updates the finger tables of all members that it affects.
///
/// Source: section 4 of I. Stoica et al., _Chord_, SIGCOMM 2001, with the corrections of the course: [#updateOthers]
/// looks for the predecessor of 1 + n − 2^k, and [#updateFinger] excludes a finger that begins at its own node.
/// Assumptions: one node joins at a time, and members neither leave nor fail. Departure: a member sends the entries of
/// a newcomer to it; a newcomer asks its successor for those that it lacks, because published nodes keep them.
final class ClassroomNode implements Actor<ChordMessage, Timer> {

    /// A request waits for the requests that it causes.
    private static final int PATIENCE = 20;

    private static final int HOPS_MAX = 500;

    private final ChordConfig config;
    private final ImmutableList<Address> nodes;
    private final ImmutableList<Peer> ring;
    private final Context<ChordMessage, Timer> context;
    private final ClientHistory history;
    private final IdSpace space;
    private final Calls calls;
    private final Peer self;
    private final Peer[] fingers;
    private final Entries entries;
    private Peer predecessor;

    /// The member that this one, as a newcomer, has asked last to update a finger.
    private Peer notified;

    /// The links that observers know.
    private final Map<Class<?>, ChordObservation> emitted = new HashMap<>();

    ClassroomNode(
            ChordConfig config,
            ImmutableList<Address> nodes,
            ImmutableList<Peer> ring,
            Peer self,
            Context<ChordMessage, Timer> context) {
        this.config = config;
        this.nodes = nodes;
        this.ring = ring;
        this.context = context;
        this.history = new ClientHistory(context);
        this.space = config.format().space();
        this.calls = new Calls(
                context,
                config.answerWithin().multipliedBy(PATIENCE),
                config.format().isOfCourse(),
                (request, onAnswer, onSilence) -> onRequest(request.body(), onAnswer, onSilence));
        this.self = self;
        this.entries = new Entries(self, config, context);
        this.fingers = new Peer[space.bits()];
        Arrays.fill(fingers, self);
        this.predecessor = self;
        this.notified = self;
    }

    // ---- joining

    @Override
    public void onStart() {
        planLookup();
        ImmutableList<Integer> ports = config.format().allowedPorts();
        if (!ports.isEmpty() && !ports.contains(context.self().port())) {
            context.emit(new Unreachable("nodes of this dialect find each other at the ports " + ports
                    + " only, not at " + context.self().port()
                    + ": choose one of them, or name all ports of the ring with --ports"));
        } else if (!ring.isEmpty()) {
            Arrays.setAll(fingers, k -> space.owner(space.fingerStart(self.id(), k), ring));
            predecessor = ring.get((self.positionIn(ring) + ring.size() - 1) % ring.size());
            emitLinks();
        } else if (config.join().isEmpty() && context.self().equals(nodes.getFirst())) {
            emitLinks();
        } else {
            join(new Peer(Envelope.ANY, config.join().orElse(nodes.getFirst())));
        }
    }

    private void planLookup() {
        config.lookupEvery()
                .ifPresent(mean -> context.setTimer(new Timer.RandomLookup(), Duration.ofNanos((long)
                        context.random("lookups").exponential((double) mean.toNanos()))));
    }

    private void join(Peer contact) {
        askForPeer(contact, new Body.FindSuccessor(space.fingerStart(self.id(), 0)), successor -> {
            fingers[0] = successor;
            askForPeer(successor, new Body.GetPredecessor(), before -> {
                predecessor = before;
                ask(successor, new Body.SetPredecessor(self), _ -> initFinger(1, contact));
            });
        });
    }

    private void initFinger(int k, Peer contact) {
        if (k == fingers.length) {
            emitLinks();
            updateOthers(0);
            return;
        }
        BigInteger start = space.fingerStart(self.id(), k);
        Consumer<Peer> next = finger -> {
            fingers[k] = finger;
            initFinger(k + 1, contact);
        };
        if (space.isWithin(start, self.id(), fingers[k - 1].id())) {
            next.accept(fingers[k - 1]);
        } else {
            askForPeer(contact, new Body.FindSuccessor(start), next);
        }
    }

    /// Notifies the last member whose k-th finger might be this one, for all k.
    private void updateOthers(int k) {
        if (k == fingers.length) {
            context.emit(new Joined(self));
            return;
        }
        BigInteger last = space.cut(self.id().add(BigInteger.ONE).subtract(BigInteger.ONE.shiftLeft(k)));
        findPredecessor(last, route -> {
            notified = route.before;
            ask(notified, new Body.UpdateFingerTable(self, k), _ -> updateOthers(k + 1));
        });
    }

    private void updateFinger(Peer newcomer, int k, Consumer<Body> onAnswer) {
        BigInteger start = space.fingerStart(self.id(), k);
        BigInteger finger = fingers[k].id();
        boolean isCloser = !start.equals(finger)
                && space.distance(start, newcomer.id()).compareTo(space.distance(start, finger)) < 0;
        if (isCloser) {
            fingers[k] = newcomer;
            emitLinks();
        }
        if (isCloser && !hasGoneRound(newcomer)) {
            calls.ask(
                    self,
                    predecessor,
                    new Body.UpdateFingerTable(newcomer, k),
                    onAnswer,
                    () -> onAnswer.accept(new Body.Done()));
        } else {
            onAnswer.accept(new Body.Done());
        }
    }

    /// Whether the update that this node has begun would return to the member that got it first. With one request to a
    /// member at a time, it would wait for itself.
    private boolean hasGoneRound(Peer newcomer) {
        return config.format().isOfCourse() && newcomer.id().equals(self.id()) && predecessor.equals(notified);
    }

    private void emitLinks() {
        emitOnce(new Linked(self, Optional.of(predecessor), ImmutableList.of(fingers[0])));
        emitOnce(new Fingers(
                self,
                Arrays.stream(fingers)
                        .filter(peer -> !peer.equals(self))
                        .distinct()
                        .collect(ImmutableList.toImmutableList())));
    }

    private void emitOnce(ChordObservation links) {
        if (!links.equals(emitted.put(links.getClass(), links))) {
            context.emit(links);
        }
    }

    // ---- lookups

    /// A lookup in progress: the member that precedes the identifier most closely as far as is known, and the way to
    /// it.
    private static final class Route {

        private final List<Peer> path = new ArrayList<>();
        private Peer before;
        private Optional<Peer> owner = Optional.empty();

        Route(Peer start) {
            this.before = start;
        }

        LookupResult result() {
            return new LookupResult(
                    owner.stream().collect(ImmutableList.toImmutableList()),
                    ImmutableList.copyOf(path),
                    owner.isPresent() ? 0 : 1);
        }
    }

    private void findPredecessor(BigInteger id, Consumer<Route> onResult) {
        goOn(new Route(self), id, onResult);
    }

    private void goOn(Route route, BigInteger id, Consumer<Route> onResult) {
        Peer member = route.before;
        Runnable onSilence = () -> onResult.accept(route);
        calls.ask(
                self,
                member,
                new Body.GetSuccessor(),
                answer -> {
                    Peer successor = ((Body.Pointer) answer).peer();
                    if (space.isWithin(id, member.id(), successor.id()) || route.path.size() > HOPS_MAX) {
                        route.owner = Optional.of(successor);
                        onResult.accept(route);
                        return;
                    }
                    calls.ask(
                            self,
                            member,
                            new Body.GetClosestPrecedingFinger(id),
                            closer -> {
                                route.before = ((Body.Pointer) closer).peer();
                                route.path.add(route.before);
                                goOn(route, id, onResult);
                            },
                            onSilence);
                },
                onSilence);
    }

    private Peer closestPrecedingFinger(BigInteger id) {
        for (int k = fingers.length - 1; k >= 0; k--) {
            if (space.isBetween(fingers[k].id(), self.id(), id)) {
                return fingers[k];
            }
        }
        return self;
    }

    /// Own keys need no lookup.
    private void search(BigInteger id, Consumer<LookupResult> onResult) {
        Consumer<Route> report = route -> {
            LookupResult found = route.result();
            context.emit(new LookedUp(self, id, route.owner, found.path(), found.timeouts()));
            onResult.accept(found);
        };
        if (owns(id)) {
            Route route = new Route(predecessor);
            route.owner = Optional.of(self);
            report.accept(route);
        } else {
            findPredecessor(id, report);
        }
    }

    // ---- requests

    private void askForPeer(Peer to, Body question, Consumer<Peer> onAnswer) {
        ask(to, question, answer -> onAnswer.accept(((Body.Pointer) answer).peer()));
    }

    /// Asks while joining. Without an answer the node joins again.
    private void ask(Peer to, Body question, Consumer<Body> onAnswer) {
        calls.ask(self, to, question, onAnswer, () -> {
            context.emit(new NotJoined(self, to.address() + " does not answer"));
            context.setTimer(new Timer.JoinAgain(), config.answerWithin());
        });
    }

    @Override
    public void onMessage(Address from, ChordMessage message) {
        if (message instanceof Request request) {
            perform(request.action(), _ -> {});
        } else if (message instanceof Envelope envelope) {
            if (envelope.call() < 0) {
                calls.onAnswer(envelope);
            } else {
                onRequest(
                        envelope.body(),
                        answer -> calls.answer(from, self, envelope, answer),
                        () -> context.close(from));
            }
        }
    }

    /// Carries out a request.
    ///
    /// @param onFailure is called if another member that has to be asked does not answer
    private void onRequest(Body body, Consumer<Body> onAnswer, Runnable onFailure) {
        if (body instanceof Body.GetSuccessor) {
            onAnswer.accept(new Body.Pointer(fingers[0]));
        } else if (body instanceof Body.GetPredecessor) {
            onAnswer.accept(new Body.Pointer(predecessor));
        } else if (body instanceof Body.SetPredecessor set) {
            predecessor = set.newcomer();
            emitLinks();
            onAnswer.accept(new Body.Done());
            moveEntries(predecessor);
        } else if (body instanceof Body.FindSuccessor find) {
            findPredecessor(
                    find.id(),
                    route -> route.owner.ifPresentOrElse(owner -> onAnswer.accept(new Body.Pointer(owner)), onFailure));
        } else if (body instanceof Body.GetClosestPrecedingFinger find) {
            onAnswer.accept(new Body.Pointer(closestPrecedingFinger(find.id())));
        } else if (body instanceof Body.UpdateFingerTable update) {
            updateFinger(update.newcomer(), update.finger(), onAnswer);
        } else if (body instanceof Body.Store store) {
            store.entries().forEach(entries::put);
            onAnswer.accept(new Body.Done());
        } else if (body instanceof Removal removal) {
            entries.remove(entries.slotOf(removal.entry()));
            onAnswer.accept(new Body.Done());
        } else if (body instanceof Body.Fetch fetch) {
            fetch(fetch, onAnswer);
        } else if (body instanceof Body.FetchKey fetch) {
            onAnswer.accept(new Body.Fetched(entries.get(new Entries.Slot(fetch.id(), fetch.key()))));
        } else if (body instanceof Body.Perform request) {
            perform(request.action(), onAnswer::accept);
        }
    }

    private void perform(Action action, Consumer<Body.Performed> onAnswer) {
        new ClientRequests(config, calls, self, this::search).perform(action, history.begin(action, onAnswer));
    }

    // ---- entries

    private boolean owns(BigInteger id) {
        return space.isWithin(id, predecessor.id(), self.id());
    }

    /// Sends the entries before a newcomer to it, one after the other, as published nodes take them.
    private void moveEntries(Peer newcomer) {
        entries.stream()
                .filter(entry -> !owns(entry.id()))
                .findFirst()
                .ifPresent(entry -> calls.ask(
                        self,
                        newcomer,
                        new Body.Store(ImmutableList.of(entry)),
                        _ -> {
                            entries.remove(entries.slotOf(entry));
                            moveEntries(newcomer);
                        },
                        () -> {}));
    }

    private void fetch(Body.Fetch fetch, Consumer<Body> onAnswer) {
        Optional<Entry> entry = entries.any(fetch.id());
        if (entry.isPresent() || !config.format().isOfCourse() || !owns(fetch.id()) || fingers[0].equals(self)) {
            onAnswer.accept(new Body.Fetched(entry));
        } else {
            calls.ask(self, fingers[0], fetch, onAnswer, () -> onAnswer.accept(new Body.Fetched(entry)));
        }
    }

    // ---- timers and connections

    @Override
    public void onTimer(Timer timer) {
        if (timer instanceof Timer.Silence silence) {
            calls.onSilence(silence.call());
        } else if (timer instanceof Timer.JoinAgain) {
            onStart();
        } else if (timer instanceof Timer.RandomLookup) {
            search(space.hash(Long.toString(context.random("keys").nextLong())), _ -> {});
            planLookup();
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (why != DisconnectReason.CLOSED) {
            calls.onDisconnect(peer);
        }
    }
}
