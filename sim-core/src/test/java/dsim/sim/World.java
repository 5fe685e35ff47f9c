package dsim.sim;

import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Some scripted nodes, and a log of their events as text. */
final class World {

    /** The messages of the scripted nodes. */
    sealed interface Say {
        record Number(int value) implements Say {}

        record Text(String value) implements Say {}
    }

    /** The timers. */
    sealed interface Wait {
        record For(String what) implements Wait {}
    }

    /** An actor with empty handlers. */
    abstract static class Script implements Actor<Say, Wait> {

        @Override
        public void onMessage(Address from, Say message) {}

        @Override
        public void onDisconnect(Address peer, DisconnectReason why) {}
    }

    static final RecordTransport<Say> DATAGRAM = RecordTransport.datagram(Say.class);
    static final RecordTransport<Say> STREAM = RecordTransport.stream(Say.class);
    static final Duration MS = Duration.ofMillis(1);

    private final List<Address> addresses = new ArrayList<>();
    private final List<ActorFactory<Say, Wait>> roles = new ArrayList<>();
    private final List<NodeClock> clocks = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private Transport<Say> transport = DATAGRAM;
    private Link link = Link.of(Latency.constant(MS));
    private UnaryOperator<Simulation.Builder> more = plan -> plan;

    World transport(Transport<Say> transport) {
        this.transport = transport;
        return this;
    }

    World link(Link link) {
        this.link = link;
        return this;
    }

    World with(UnaryOperator<Simulation.Builder> more) {
        UnaryOperator<Simulation.Builder> before = this.more;
        this.more = plan -> more.apply(before.apply(plan));
        return this;
    }

    World node(String name, ActorFactory<Say, Wait> role) {
        return node(name, NodeClock.PERFECT, role);
    }

    World node(String name, NodeClock clock, ActorFactory<Say, Wait> role) {
        addresses.add(at(name, addresses.size()));
        roles.add(role);
        clocks.add(clock);
        return this;
    }

    static Address at(String name, int place) {
        return Address.of(name, 1).withIndex(place);
    }

    static Address at(String name) {
        return Address.of(name, 1);
    }

    Simulation build(long seed) {
        Simulation.Builder plan = Simulation.with(Seed.of(seed))
                .tcpTimeout(Duration.ofSeconds(15))
                .network(key -> Network.builder(addresses.size(), link).build(key))
                .sink(this::write);
        for (int i = 0; i < addresses.size(); i++) {
            plan.node(addresses.get(i), roles.get(i), transport, clocks.get(i), Duration.ZERO);
        }
        return more.apply(plan).build();
    }

    /** Runs for a number of milliseconds. */
    World run(long millis) {
        build(42).runUntil(Duration.ofMillis(millis));
        return this;
    }

    private void write(TraceEvent event) {
        switch (event.kind()) {
            case DELIVER, DISCONNECT, TIMER, CRASH, START, ACTION -> line(event, event.peer(), "");
            case DROP -> line(event, event.peer(), " " + event.reason());
            default -> {}
        }
    }

    private void line(TraceEvent event, Address peer, String more) {
        String other = peer.equals(TraceEvent.noNode()) ? "" : " " + peer.host() + (peer.port() == 1 ? "" : "*");
        lines.add(millis(event.timeNanos()) + " " + event.kind() + " "
                + event.node().host() + other + " " + text(event.subject()) + more);
    }

    private static String millis(long nanos) {
        return nanos % 1_000_000 == 0 ? Long.toString(nanos / 1_000_000) : Double.toString(nanos / 1e6);
    }

    private static String text(Object subject) {
        if (subject instanceof Say.Number number) {
            return Integer.toString(number.value());
        } else if (subject instanceof Say.Text text) {
            return text.value();
        } else if (subject instanceof Wait.For wait) {
            return wait.what();
        }
        return subject.toString();
    }

    /** The log so far, without the first starts. */
    List<String> story() {
        return lines.stream().filter(line -> !line.matches("0 START .* 1")).toList();
    }

    /** An actor that does nothing. */
    interface Starting {
        void start(Context<Say, Wait> context);
    }

    static ActorFactory<Say, Wait> starting(Starting what) {
        return context -> new Script() {

            @Override
            public void onStart() {
                what.start(context);
            }
        };
    }

    static ActorFactory<Say, Wait> silent() {
        return starting(context -> {});
    }

    /** Answers each number with the next one. */
    static ActorFactory<Say, Wait> counting() {
        return context -> new Script() {

            @Override
            public void onMessage(Address from, Say message) {
                if (message instanceof Say.Number number) {
                    context.send(from, new Say.Number(number.value() + 1));
                }
            }
        };
    }
}
