package dsim.algorithms.bitcoin;

import com.google.common.collect.ImmutableList;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.client.BitcoinClient;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.client.Submission;
import dsim.algorithms.bitcoin.protocol.peer.BitcoinPeer;
import dsim.algorithms.bitcoin.protocol.peer.NodeProfile;
import dsim.algorithms.bitcoin.protocol.peer.PeerConfig;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.codec.Transport;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.sim.Encoding;
import dsim.sim.NodeClock;
import dsim.sim.Simulation;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Nodes and a client in the simulator, every message as bytes. */
public final class BitcoinWorld {

    /** Submits no block. */
    public static final Submission NO_SUBMISSION =
            new Submission(Optional.empty(), Optional.empty(), OptionalInt.empty(), 0, "51");

    private interface Node {
        void joins(Simulation.Builder world);
    }

    private final BitcoinNetwork network;
    private final Map<Address, Node> nodes = new LinkedHashMap<>();
    private final List<TraceEvent> notes = new ArrayList<>();
    private final List<TraceEvent> sent = new ArrayList<>();
    private final Seed seed;

    /** Empty at first. */
    public BitcoinWorld(BitcoinNetwork network, Seed seed) {
        this.network = network;
        this.seed = seed;
    }

    /** The address of a node. */
    public static Address at(String node) {
        return Address.of(node, 1);
    }

    /** A full node with the defaults of its parameters. Skips the test if its blocks are missing. */
    public static PeerConfig node(NodeProfile family, ServedBlocks chain, int height) {
        RealBlocks.chain(chain);
        return new PeerConfig(
                family, chain, OptionalInt.of(height), Optional.empty(), 0, true, false, false, false, false, true);
    }

    /** A node of the long regtest chain. It treats {@code getheaders} as its family does on an old chain of the main network. */
    public static PeerConfig oldNode(NodeProfile family, int height) {
        boolean silentHeaders = family == NodeProfile.BTCD;
        return new PeerConfig(
                family,
                ServedBlocks.REGTEST_EXTENDED,
                OptionalInt.of(height),
                Optional.empty(),
                0,
                true,
                silentHeaders,
                false,
                false,
                false,
                true);
    }

    /** A client with the defaults of its parameters. It submits nothing. */
    public static ClientConfig fetch(BitcoinNetwork network, ImmutableList<Address> peers, int height) {
        return new ClientConfig(
                network,
                peers,
                height,
                Optional.empty(),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Duration.ofSeconds(30),
                Duration.ofSeconds(5),
                10_000,
                false,
                false,
                NO_SUBMISSION);
    }

    /** A full node. */
    public BitcoinWorld peer(String name, PeerConfig config) {
        return peer(name, config, Duration.ZERO);
    }

    /** A full node that comes later. */
    public BitcoinWorld peer(String name, PeerConfig config, Duration startAt) {
        Transport<BitcoinMessage> wire = new BitcoinWire(config.network().network());
        nodes.put(
                at(name),
                world -> world.node(
                        at(name), BitcoinPeer.factory(config, ImmutableList.of()), wire, NodeClock.PERFECT, startAt));
        return this;
    }

    /** Anybody else on the same network. */
    public <T> BitcoinWorld node(String name, ActorFactory<BitcoinMessage, T> role) {
        nodes.put(at(name), world -> world.node(at(name), role, new BitcoinWire(network)));
        return this;
    }

    /** A client. */
    public BitcoinWorld client(String name, ClientConfig config) {
        return node(name, BitcoinClient.factory(config));
    }

    /** Lets time pass, from the start. */
    public BitcoinWorld run(Duration time) {
        Simulation.Builder world = Simulation.with(seed)
                .network(key -> Network.builder(nodes.size(), Link.lan()).build(key))
                .encoding(Encoding.ALWAYS)
                .sink(event -> {
                    if (event.kind() == TraceEvent.Kind.OBSERVATION) {
                        notes.add(event.copy());
                    } else if (event.kind() == TraceEvent.Kind.SEND) {
                        sent.add(event.copy());
                    }
                });
        nodes.values().forEach(node -> node.joins(world));
        world.build().runUntil(time);
        return this;
    }

    /** The observations of one type by a node, in order. */
    public <F extends Observation> ImmutableList<F> facts(String node, Class<F> kind) {
        return notes.stream()
                .filter(event -> event.node().equals(at(node)))
                .map(TraceEvent::subject)
                .filter(kind::isInstance)
                .map(kind::cast)
                .collect(ImmutableList.toImmutableList());
    }

    /** The observations of one type by all nodes, in order. */
    public <F extends Observation> ImmutableList<F> facts(Class<F> kind) {
        return notes.stream()
                .map(TraceEvent::subject)
                .filter(kind::isInstance)
                .map(kind::cast)
                .collect(ImmutableList.toImmutableList());
    }

    /** What a node said, in order. */
    public <M extends BitcoinMessage> ImmutableList<M> sent(String node, Class<M> kind) {
        return sent.stream()
                .filter(event -> event.node().equals(at(node)))
                .map(TraceEvent::subject)
                .filter(kind::isInstance)
                .map(kind::cast)
                .collect(ImmutableList.toImmutableList());
    }

    /** When the client was done. */
    public Duration doneAt(String client) {
        return notes.stream()
                .filter(event -> event.node().equals(at(client)) && event.subject() instanceof ClientObservation.Done)
                .map(event -> Duration.ofNanos(event.timeNanos()))
                .findFirst()
                .orElseThrow();
    }
}
