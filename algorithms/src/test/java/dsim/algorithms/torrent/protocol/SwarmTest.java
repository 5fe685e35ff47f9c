package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.GroupContext;
import dsim.algorithms.torrent.history.Distribution;
import dsim.algorithms.torrent.history.Distribution.Party;
import dsim.algorithms.torrent.history.LowerBound;
import dsim.algorithms.torrent.wire.TorrentTransport;
import dsim.check.Condition;
import dsim.network.Bandwidth;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.network.NodeSet;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.sim.Encoding;
import dsim.sim.Simulation;
import dsim.testkit.SeededTest;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Small swarms of any kind: everybody gets the file, and never earlier than the bandwidths allow. */
class SwarmTest {

    private static final long UP = 1_000_000;

    @SeededTest(seeds = 40)
    @Tag("proof")
    void distributesTheFileToAllPeers(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "swarm"));
        int peers = 1 + random.below(12);
        int freeRiders = random.below(3);
        Torrent torrent =
                new Torrent(ByteString.of(new byte[20]), 1 + random.below(3_000_000), 1 << 14 + random.below(5));
        Selection selection = Selection.values()[random.below(3)];
        boolean hasEndGame = random.chance(0.5);
        Optional<Long> limit = random.chance(0.5) ? Optional.of(UP) : Optional.empty();
        ImmutableList<Address> nodes = IntStream.range(0, 2 + peers + freeRiders)
                .mapToObj(i -> i == 0 ? Peers.TRACKER : Address.of("p" + i, 1))
                .collect(ImmutableList.toImmutableList());
        Distribution distribution = new Distribution(
                torrent,
                ImmutableList.of(
                        new Party("seed", nodes.subList(1, 2), true, true, UP, 10 * UP),
                        new Party("peer", nodes.subList(2, 2 + peers), false, true, UP, 10 * UP),
                        new Party("free", nodes.subList(2 + peers, nodes.size()), false, false, UP, 10 * UP)),
                false);
        LowerBound bound = new LowerBound(distribution);
        Condition complete = distribution.isComplete();
        TorrentTransport transport = new TorrentTransport();
        Bandwidth up = Bandwidth.of(UP).withQueue(Duration.ofHours(1)).withFair(random.chance(0.5));
        Simulation.Builder plan = Simulation.with(seed)
                .network(key -> Network.builder(nodes.size(), Link.of(Latency.constant(Duration.ofMillis(20))))
                        .uplink(NodeSet.range(1, nodes.size()), up)
                        .downlink(
                                NodeSet.range(1, nodes.size()),
                                Bandwidth.of(10 * UP).withQueue(Duration.ofHours(1)))
                        .build(key))
                .encoding(random.chance(0.3) ? Encoding.ALWAYS : Encoding.WHERE_TRANSPORTS_DIFFER)
                .sink(bound)
                .sink(complete);
        GroupContext<TrackerConfig> tracker = new GroupContext<>(
                "tracker",
                new TrackerConfig(Duration.ofSeconds(10), Duration.ZERO),
                ImmutableMap.of(),
                ImmutableMap.of());
        ActorFactory<TorrentMessage, Tracker.Timer> trackerActor = context -> new Tracker(tracker, context);
        plan.node(nodes.get(0), trackerActor, transport);
        for (int i = 1; i < nodes.size(); i++) {
            PeerConfig config = Peers.with(selection, i >= 2 + peers, hasEndGame, limit);
            ActorFactory<TorrentMessage, SwarmPeer.Timer> peer = context -> new SwarmPeer(config, torrent, context);
            plan.node(nodes.get(i), peer, transport);
            plan.storage(nodes.get(i), new MemoryStorage(torrent, i == 1));
        }

        plan.build().runUntil(Duration.ofMinutes(20));

        assertTrue(bound.holds(), bound.explanation());
        assertEquals(
                peers + freeRiders + " of " + (peers + freeRiders) + " nodes have the file", complete.explanation());
    }
}
