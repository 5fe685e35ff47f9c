package dsim.algorithms.chord.protocol;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Range;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.codec.Transport;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// A started [ChordNode] on a [RecordingContext]. The test plays all other nodes, and need not know the numbers of the
/// calls that it answers.
final class LoneNode {

    static final Peer CLIENT = new Peer(BigInteger.ZERO, Address.of("client", 1));

    /// A request or an answer that the node has sent, without its envelope.
    record Said(Address to, Body body) {

        Said(Peer to, Body body) {
            this(to.address(), body);
        }
    }

    /// The nodes of a ring and their [ChordConfig]. A test changes the fields that matter to it before it starts a
    /// node.
    static final class Ring {
        final ImmutableList<Address> nodes;
        Placement placement;
        Beginning begin;
        ChordConfig.Rules rules = ChordConfig.Rules.CORRECTED;
        int bits = 6;
        int virtual = 1;
        int tries = 1;
        boolean recover = true;
        Optional<Address> join = Optional.empty();
        Range<Duration> stabiliseEvery = Range.just(Duration.ofSeconds(1));
        Duration answerWithin = Duration.ofMillis(500);
        Optional<Duration> lookupEvery = Optional.empty();
        Optional<Duration> session = Optional.empty();
        Duration absence = Duration.ofMinutes(1);

        /// Creates a ring in which each node is named after its identifier, such as n8.
        Ring(Beginning begin, int... ids) {
            this.begin = begin;
            this.nodes = IntStream.of(ids).mapToObj(LoneNode::address).collect(toImmutableList());
            this.placement = placedAt(ids);
        }

        LoneNode start(int node) {
            return start(new RecordingContext<>(address(node)));
        }

        LoneNode start(RecordingContext<ChordMessage, Timer> context) {
            return new LoneNode(startActor(context), context);
        }

        Actor<ChordMessage, Timer> startActor(RecordingContext<ChordMessage, Timer> context) {
            ChordConfig config = new ChordConfig(
                    /* successors= */ 1,
                    virtual,
                    /* replicas= */ 1,
                    join,
                    begin,
                    ChordConfig.Lookups.ITERATIVE,
                    rules,
                    stabiliseEvery,
                    answerWithin,
                    lookupEvery,
                    session,
                    absence,
                    new WireFormat(Dialect.DSIM, OptionalInt.of(bits), Optional.empty(), Transport.Kind.DATAGRAM),
                    placement,
                    ChordConfig.Refresh.IN_TURN,
                    ChordConfig.Bug.NONE,
                    recover,
                    tries,
                    /* reportAllFingers= */ true,
                    /* stayAway= */ true,
                    /* drawsByName= */ true,
                    Optional.empty(),
                    Optional.empty());
            GroupContext<ChordConfig> group =
                    new GroupContext<>("n", config, ImmutableMap.of("n", nodes), ImmutableMap.of());
            Actor<ChordMessage, Timer> actor = ChordNode.factory(group).create(context);
            actor.onStart();
            return actor;
        }
    }

    private record OpenCall(Address to, Envelope request) {}

    final RecordingContext<ChordMessage, Timer> context;
    private final Actor<ChordMessage, Timer> actor;
    private final List<Effect.Sent> sent = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private final List<OpenCall> openCalls = new ArrayList<>();

    private LoneNode(Actor<ChordMessage, Timer> actor, RecordingContext<ChordMessage, Timer> context) {
        this.actor = actor;
        this.context = context;
    }

    static BigInteger id(int id) {
        return BigInteger.valueOf(id);
    }

    static Address address(int node) {
        return Address.of("n" + node, 1);
    }

    /// The member of the node that is named after this identifier.
    static Peer peer(int id) {
        return new Peer(id(id), address(id));
    }

    static ImmutableList<Peer> peers(int... ids) {
        return IntStream.of(ids).mapToObj(LoneNode::peer).collect(toImmutableList());
    }

    static Placement placedAt(int... ids) {
        return new Placement(
                Placement.Identifiers.ADDRESS,
                Optional.of(IntStream.of(ids).asLongStream().boxed().collect(toImmutableList())));
    }

    // ---- events

    void receive(Peer from, ChordMessage message) {
        actor.onMessage(from.address(), message);
    }

    /// Delivers a request that expects an answer from any member of the node.
    void ask(Peer from, Body question) {
        receive(from, new Envelope(Envelope.ANY, from, 1, question));
    }

    void perform(Action action) {
        ask(CLIENT, new Body.Perform(action));
    }

    /// Answers the oldest open call to a peer's node.
    void answer(Peer from, Body answer) {
        Envelope request = takeOpenCall(from);
        receive(from, new Envelope(request.from().id(), from, -request.call(), answer));
    }

    /// Lets the oldest open call to a peer's node time out.
    void timeOut(Peer silent) {
        fire(new Timer.Silence(takeOpenCall(silent).call()));
    }

    void fire(Timer timer) {
        actor.onTimer(context.runOut(timer));
    }

    void disconnect(Peer peer, DisconnectReason why) {
        actor.onDisconnect(peer.address(), why);
    }

    // ---- effects

    /// The messages that the node has sent and that the test has not taken yet, oldest first.
    ImmutableList<Effect.Sent> takeSent() {
        collectEffects();
        ImmutableList<Effect.Sent> taken = ImmutableList.copyOf(sent);
        sent.clear();
        return taken;
    }

    /// Like [#takeSent], but without the envelopes.
    ImmutableList<Said> takeSaid() {
        return takeSent().stream()
                .map(each -> new Said(each.to(), ((Envelope) each.message()).body()))
                .collect(toImmutableList());
    }

    /// All observations of one type since the node started, oldest first.
    <O extends Observation> ImmutableList<O> observed(Class<O> type) {
        collectEffects();
        return observations.stream().filter(type::isInstance).map(type::cast).collect(toImmutableList());
    }

    private Envelope takeOpenCall(Peer peer) {
        collectEffects();
        OpenCall oldest = openCalls.stream()
                .filter(call -> call.to().equals(peer.address()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no open call to " + peer.address() + " in " + openCalls));
        openCalls.remove(oldest);
        return oldest.request();
    }

    private void collectEffects() {
        for (Effect effect : context.take()) {
            if (effect instanceof Effect.Noted noted) {
                observations.add(noted.fact());
            } else if (effect instanceof Effect.Sent message) {
                sent.add(message);
                if (message.message() instanceof Envelope envelope && envelope.call() > 0) {
                    openCalls.add(new OpenCall(message.to(), envelope));
                }
            }
        }
    }
}
