package dsim.algorithms.gossip.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Bootstrap;
import dsim.algorithms.gossip.protocol.Dissemination;
import dsim.algorithms.gossip.protocol.FailureDetection;
import dsim.algorithms.gossip.protocol.GossipMessage;
import dsim.algorithms.gossip.protocol.GossipPeer;
import dsim.algorithms.gossip.protocol.GossipSeed;
import dsim.algorithms.gossip.protocol.GossipWorkload;
import dsim.algorithms.gossip.protocol.PeerConfig;
import dsim.algorithms.gossip.protocol.SeedConfig;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.sim.Encoding;
import dsim.sim.Limits;
import dsim.sim.NodeClock;
import dsim.sim.Simulation;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A gossip network in the virtual world: seeds that are up from the beginning, and peers that join one after the other. */
public final class Classroom {

    /** From one newcomer to the next: longer than a newcomer takes. */
    static final Duration PAUSE = Duration.ofMillis(100);

    private static final Link LINK = Link.of(Latency.uniform(Duration.ofMillis(1), Duration.ofMillis(3)));
    private static final GossipWorkload SILENT =
            new GossipWorkload(0, Duration.ofSeconds(5), Duration.ZERO, GossipWorkload.Order.SEND_THEN_SLEEP);
    private static final Dissemination FLOOD = dissemination(Dissemination.Strategy.FLOOD, 3);
    private static final SeedConfig SEED =
            new SeedConfig(Optional.empty(), Duration.ofSeconds(5), Transport.Kind.DATAGRAM);
    private static final Transport<GossipMessage> WIRE = RecordTransport.datagram(GossipMessage.class);

    private final Seed seed;
    private final ImmutableList<Address> seeds;
    private final ImmutableList<Address> peers;
    private final List<TraceSink> sinks = new ArrayList<>();
    private final List<FaultSchedule.Entry> faults = new ArrayList<>();
    private final List<Duration> says = new ArrayList<>();
    private Encoding bytes = Encoding.WHERE_TRANSPORTS_DIFFER;
    private Attachment attachment = attachment(Attachment.Rule.TOP_HALF);
    private GossipWorkload workload = SILENT;
    private Dissemination dissemination = FLOOD;
    private Optional<Duration> livenessEvery = Optional.empty();
    private boolean isReconnecting;

    public Classroom(Seed seed, int seeds, int peers) {
        this.seed = seed;
        this.seeds = named("s", seeds, 0);
        this.peers = named("p", peers, seeds);
    }

    private static ImmutableList<Address> named(String group, int count, int before) {
        return IntStream.range(0, count)
                .mapToObj(i -> Address.of(group + (i + 1), 1).withIndex(before + i))
                .collect(ImmutableList.toImmutableList());
    }

    /** The default configuration of peers, without messages of their own. */
    public static PeerConfig config(ImmutableList<Address> seeds, Attachment attachment) {
        return config(seeds, attachment, SILENT, FLOOD, Optional.of(Duration.ofSeconds(13)), true);
    }

    public PeerConfig config() {
        return config(seeds, attachment, workload, dissemination, livenessEvery, isReconnecting);
    }

    private static PeerConfig config(
            ImmutableList<Address> seeds,
            Attachment attachment,
            GossipWorkload workload,
            Dissemination dissemination,
            Optional<Duration> livenessEvery,
            boolean isReconnecting) {
        return new PeerConfig(
                new Bootstrap(seeds),
                attachment,
                3,
                workload,
                dissemination,
                new FailureDetection(Duration.ofSeconds(2), livenessEvery, 3),
                Optional.of(isReconnecting),
                Transport.Kind.DATAGRAM,
                PeerConfig.Bug.NONE);
    }

    /** Two links; at most four. */
    public static Attachment attachment(Attachment.Rule rule) {
        return new Attachment(rule, 2, 0, 4);
    }

    public static Dissemination dissemination(Dissemination.Strategy strategy, double fanout) {
        return new Dissemination(strategy, fanout, Duration.ofSeconds(1), 40);
    }

    public Classroom with(Attachment other) {
        attachment = other;
        return this;
    }

    public Classroom with(Dissemination other) {
        dissemination = other;
        return this;
    }

    Classroom with(GossipWorkload other) {
        workload = other;
        return this;
    }

    /** Whether peers replace dead neighbours. */
    Classroom reconnecting(boolean doThey) {
        isReconnecting = doThey;
        return this;
    }

    Classroom withLivenessEvery(Duration every) {
        livenessEvery = Optional.of(every);
        return this;
    }

    Classroom inBytes() {
        bytes = Encoding.ALWAYS;
        return this;
    }

    <S extends TraceSink> S listen(S sink) {
        sinks.add(sink);
        return sink;
    }

    GossipChecks.DeadReported deadReported() {
        return listen(
                new GossipChecks.DeadReported(listen(new Failures()), overlay(), listen(new SeedEntries()), true));
    }

    Overlay overlay() {
        return listen(new Overlay(/* isOneEndEnough= */ false, _ -> true));
    }

    Classroom crash(Duration at, Address node) {
        faults.add(new FaultSchedule.Entry(at, Optional.empty(), new Fault.Crash(Target.of(node)), false, "crash"));
        return this;
    }

    Classroom restart(Duration at, Address node, boolean keepsState) {
        faults.add(new FaultSchedule.Entry(
                at, Optional.empty(), new Fault.Restart(Target.of(node), keepsState), false, "restart"));
        return this;
    }

    /** From a time on, so many of all messages are lost. */
    Classroom lose(Duration from, double share) {
        Target all = new Target.Nodes(ImmutableList.copyOf(Iterables.concat(seeds, peers)));
        faults.add(new FaultSchedule.Entry(
                from, Optional.of(Duration.ofDays(1)), new Fault.Lose(all, all, true, share), false, "loss"));
        return this;
    }

    /** The first peer says something. */
    Classroom say(Duration at) {
        says.add(at);
        return this;
    }

    ImmutableList<Address> seeds() {
        return seeds;
    }

    ImmutableList<Address> peers() {
        return peers;
    }

    /** When all have joined. */
    Duration settled() {
        return PAUSE.multipliedBy(peers.size() + 2L);
    }

    Simulation build() {
        Simulation.Builder plan = Simulation.with(seed)
                .network(key ->
                        Network.builder(seeds.size() + peers.size(), LINK).build(key))
                .limits(new Limits(
                        1_000_000_000,
                        Limits.DEFAULT.eventsPerInstant(),
                        Limits.PENDING_MAX,
                        Limits.DEFAULT.frameBytes()))
                .faults(new FaultSchedule(ImmutableList.copyOf(faults)))
                .encoding(bytes);
        PeerConfig config = config();
        ActorFactory<GossipMessage, GossipSeed.Timer> seed = context -> new GossipSeed(SEED, context);
        ActorFactory<GossipMessage, GossipPeer.Timer> peer = context -> new GossipPeer(config, context);
        seeds.forEach(each -> plan.node(each, seed, WIRE));
        for (int i = 0; i < peers.size(); i++) {
            plan.node(peers.get(i), peer, WIRE, NodeClock.PERFECT, PAUSE.multipliedBy(i + 1L));
        }
        says.forEach(at -> plan.action(at, peers.get(0), new GossipMessage.Say()));
        sinks.forEach(plan::sink);
        return plan.build();
    }

    /** Runs until nothing is left to happen. */
    Simulation run() {
        Simulation simulation = build();
        simulation.runUntilQuiescent();
        return simulation;
    }
}
