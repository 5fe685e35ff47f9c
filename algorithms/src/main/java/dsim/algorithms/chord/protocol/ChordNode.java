package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithm.GroupContext;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Perform;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Leave;
import dsim.algorithms.chord.protocol.ChordMessage.Request;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A Chord node: one member of the ring, or several virtual ones, and the requests of clients.
///
/// The node that owns a key gives each change a timestamp, and if copies differ, the newest copy wins. A removal is
/// stored like a change, so that an older copy cannot bring the value back.
public final class ChordNode implements Actor<ChordMessage, ChordNode.Timer> {

    public sealed interface Timer {

        record Silence(long call) implements Timer {}

        /// A member repairs its pointers.
        record Stabilise(int member) implements Timer {}

        /// The node could not join and tries again.
        record JoinAgain() implements Timer {}

        /// A client repeats the requests that failed.
        record AskAgain() implements Timer {}

        record RandomLookup() implements Timer {}

        record Fail() implements Timer {}

        record Return() implements Timer {}
    }

    private static final Duration JOIN_PAUSE = Duration.ofSeconds(1);

    private final ChordConfig config;
    private final HostContext<ChordMessage, Timer> context;
    private final ClientHistory history;
    private final ImmutableList<Address> nodes;
    private final ImmutableList<Peer> ring;
    private final IdSpace space;
    private final Calls calls;
    private final RingDiscovery discovery;

    /// The member that has answered the discovery.
    private Optional<Address> discovered = Optional.empty();

    private ImmutableList<ChordMember> members;
    private int sessions;
    private int failedJoins;
    private boolean isAway;

    private ChordNode(
            ChordConfig config,
            ImmutableList<Address> nodes,
            ImmutableList<Peer> ring,
            ImmutableList<Peer> own,
            Context<ChordMessage, Timer> context) {
        this.config = config;
        this.context = HostContext.of(context);
        this.history = new ClientHistory(context);
        this.nodes = nodes;
        this.ring = ring;
        this.space = config.format().space();
        this.calls = new Calls(context, config.answerWithin(), false, this::onRequest);
        this.discovery = new RingDiscovery(calls, this::onDiscovery);
        this.members = members(own);
    }

    private ImmutableList<ChordMember> members(ImmutableList<Peer> own) {
        return own.stream()
                .map(self -> new ChordMember(self, space, config, context, calls))
                .collect(ImmutableList.toImmutableList());
    }

    public static ActorFactory<ChordMessage, Timer> factory(GroupContext<ChordConfig> group) {
        ChordConfig config = group.config();
        IdSpace space = config.format().space();
        ImmutableList<Address> nodes = group.allNodes();
        ImmutableListMultimap<Address, Peer> placed = config.members(nodes, group.seed());
        Function<Address, ImmutableList<Peer>> own =
                node -> placed.containsKey(node) ? placed.get(node) : peers(space, config, node, node.toString());
        ImmutableList<Peer> ring = config.begin() == Beginning.EMPTY
                ? ImmutableList.of()
                : nodes.stream()
                        .flatMap(node -> own.apply(node).stream())
                        .sorted(Comparator.comparing(Peer::id))
                        .collect(ImmutableList.toImmutableList());
        return config.isClassroom()
                ? context -> new ClassroomNode(
                        config,
                        nodes,
                        ring,
                        placed.isEmpty()
                                ? config.format().peer(context.self())
                                : own.apply(context.self()).getFirst(),
                        context)
                : context -> new ChordNode(config, nodes, ring, own.apply(context.self()), context);
    }

    /// Returns the members that a node runs. The identifier of the first member is the hash of `name`, and each further
    /// member adds its number to that name.
    private static ImmutableList<Peer> peers(IdSpace space, ChordConfig config, Address node, String name) {
        return IntStream.range(0, config.virtual())
                .mapToObj(k -> new Peer(space.hash(k == 0 ? name : name + "/" + k), node))
                .collect(ImmutableList.toImmutableList());
    }

    @Override
    public void onStart() {
        boolean isFirstStart = sessions == 0 && context.restoredState().isEmpty();
        context.persist(true);
        isAway = false;
        if (isFirstStart && !ring.isEmpty()) {
            members.forEach(member -> member.createWithin(ring));
        } else if (isFirstStart && config.join().isEmpty() && context.self().equals(nodes.getFirst())) {
            startAsFirstNode();
        } else {
            join();
        }
        for (int i = 0; i < members.size(); i++) {
            pause(i);
        }
        config.lookupEvery()
                .ifPresent(mean -> context.setTimer(new Timer.RandomLookup(), exponential("lookups", mean)));
        config.session().ifPresent(mean -> context.setTimer(new Timer.Fail(), exponential("session", mean)));
    }

    private void startAsFirstNode() {
        if (context.hasOtherProcesses() && nodes.size() > 1) {
            discovery.begin(members.getFirst().self, nodes.subList(1, nodes.size()));
        } else {
            foundRing();
        }
    }

    private void onDiscovery(Optional<Address> member) {
        discovered = member;
        if (member.isPresent()) {
            join();
        } else {
            foundRing();
        }
    }

    private Duration exponential(String purpose, Duration mean) {
        return Duration.ofNanos((long) context.random(purpose).exponential((double) mean.toNanos()));
    }

    private void pause(int member) {
        context.setTimer(
                new Timer.Stabilise(member),
                context.random("stabilise")
                        .between(
                                config.stabiliseEvery().low(),
                                config.stabiliseEvery().high()));
    }

    /// Joins through the node that is configured, or any other.
    private void join() {
        ImmutableList<Address> others =
                nodes.stream().filter(node -> !node.equals(context.self())).collect(ImmutableList.toImmutableList());
        if (config.join().isEmpty() && others.isEmpty()) {
            foundRing();
            return;
        }
        Address contact = config.join().orElseGet(() -> contactAmong(others));
        members.stream()
                .filter(member -> !member.isMember())
                .forEach(member -> member.join(
                        new Peer(Envelope.ANY, contact), () -> context.setTimer(new Timer.JoinAgain(), JOIN_PAUSE)));
    }

    /// Chooses the node through which this node joins. A newcomer asks the first node, and a node that returns asks a
    /// random node. But in a ring that begins empty, that node may be down or no member yet. So every second attempt
    /// goes through the nodes in their order, because the earliest nodes have joined first.
    private Address contactAmong(ImmutableList<Address> others) {
        if (config.recover() && config.begin() == Beginning.EMPTY && sessions == 0 && failedJoins % 2 == 1) {
            return others.get(failedJoins / 2 % others.size());
        }
        return sessions == 0 && context.restoredState().isEmpty()
                ? discovered.orElse(nodes.getFirst())
                : context.random("contact").pick(others);
    }

    /// Creates the ring with the first member of this node. The other members of the node join through that member.
    private void foundRing() {
        members.getFirst().create();
        members.stream()
                .skip(1)
                .forEach(member -> member.join(
                        members.getFirst().self, () -> context.setTimer(new Timer.JoinAgain(), JOIN_PAUSE)));
    }

    @Override
    public void onMessage(Address from, ChordMessage message) {
        boolean isAnswer = message instanceof Envelope envelope && envelope.call() < 0;
        if (isAway) {
            return;
        }
        if (discovery.isRunning() && !isAnswer) {
            discovery.postpone(() -> onMessage(from, message));
            return;
        }
        switch (message) {
            case Envelope envelope -> onEnvelope(from, envelope);
            case Request request -> perform(request.action(), _ -> {});
            case Leave _ -> leave();
        }
    }

    /// Leaves the ring for good. This cancels the next random failure, after which the node would return.
    private void leave() {
        members.stream().filter(ChordMember::isMember).forEach(ChordMember::leave);
        isAway = true;
        if (config.stayAway()) {
            context.cancelTimer(new Timer.Fail());
        }
    }

    private void onEnvelope(Address from, Envelope envelope) {
        if (envelope.call() < 0) {
            calls.onAnswer(envelope);
        } else if (envelope.body() instanceof Perform request) {
            perform(request.action(), answer -> calls.answer(from, members.getFirst().self, envelope, answer));
        } else {
            onRequest(
                    envelope,
                    answer -> {
                        if (envelope.call() > 0) {
                            calls.answer(from, members.getFirst().self, envelope, answer);
                        }
                    },
                    () -> {});
        }
    }

    private void perform(Action action, Consumer<Performed> onAnswer) {
        new ClientRequests(
                        config,
                        calls,
                        members.getFirst().self,
                        (id, onResult) -> searchOwner(id, config.tries(), onResult))
                .perform(action, history.begin(action, onAnswer));
    }

    private void onRequest(Envelope request, Consumer<Body> onAnswer, Runnable onSilence) {
        for (ChordMember member : members) {
            boolean isAddressed =
                    request.to().equals(Envelope.ANY) || request.to().equals(member.self.id());
            if (isAddressed && member.isMember()) {
                member.onRequest(request, onAnswer);
                return;
            }
        }
        onSilence.run();
    }

    /// Repeats a failed lookup after one timeout, in which the members notice a silent neighbour.
    private void searchOwner(BigInteger id, int tries, Consumer<LookupResult> onResult) {
        search(id, found -> {
            if (found.owner().isEmpty() && tries > 1) {
                calls.afterTimeout(() -> searchOwner(id, tries - 1, onResult));
            } else {
                onResult.accept(found);
            }
        });
    }

    private void search(BigInteger id, Consumer<LookupResult> onResult) {
        members.stream()
                .filter(ChordMember::isMember)
                .findFirst()
                .ifPresentOrElse(
                        member -> member.findSuccessor(id, found -> {
                            context.emit(new LookedUp(member.self, id, found.owner(), found.path(), found.timeouts()));
                            onResult.accept(found);
                        }),
                        () -> onResult.accept(new LookupResult(ImmutableList.of(), ImmutableList.of(), 0)));
    }

    // ---- timers

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case Timer.Silence(long call) -> calls.onSilence(call);
            case Timer.Stabilise(int member) -> stabilise(member);
            case Timer.JoinAgain _ -> joinAgain();
            case Timer.RandomLookup _ -> lookUpRandomKey();
            case Timer.Fail _ -> fail();
            case Timer.Return _ -> onReturn();
            case Timer.AskAgain _ -> {} // only clients set it
        }
    }

    private void stabilise(int index) {
        ChordMember member = members.get(index);
        if (member.isMember()) {
            member.repair();
        }
        pause(index);
    }

    private void lookUpRandomKey() {
        search(space.hash(Long.toString(context.random("keys").nextLong())), _ -> {});
        config.lookupEvery()
                .ifPresent(mean -> context.setTimer(new Timer.RandomLookup(), exponential("lookups", mean)));
    }

    private void onReturn() {
        sessions++;
        members = members(peers(space, config, context.self(), nameOfSession()));
        onStart();
    }

    private void joinAgain() {
        if (!isAway || !config.stayAway()) {
            failedJoins++;
            join();
        }
    }

    /// The name whose hash is the identifier of a node that returns.
    private String nameOfSession() {
        if (config.placement().identifiers() != Placement.Identifiers.RANDOM) {
            return context.self() + "#" + sessions;
        }
        Address listed = Iterables.find(nodes, context.self()::equals, context.self());
        return config.drawnFor(nodes).apply(listed) + "#"
                + context.random("identifiers").nextLong();
    }

    /// Fails without notice, and returns later with new identifiers. So pointers to the old members stay wrong until
    /// they are repaired.
    private void fail() {
        isAway = true;
        calls.clear();
        discovery.cancel();
        members.stream().filter(ChordMember::isMember).forEach(ChordMember::forget);
        for (int i = 0; i < members.size(); i++) {
            context.cancelTimer(new Timer.Stabilise(i));
        }
        context.cancelTimer(new Timer.RandomLookup());
        if (config.stayAway()) {
            context.cancelTimer(new Timer.JoinAgain());
        }
        context.setTimer(new Timer.Return(), exponential("absence", config.absence()));
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (why != DisconnectReason.CLOSED) {
            calls.onDisconnect(peer);
        }
    }
}
