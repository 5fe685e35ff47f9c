package dsim.algorithms.gossip;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Study;
import dsim.algorithm.Tolerance;
import dsim.algorithms.gossip.protocol.GossipMessage;
import dsim.algorithms.gossip.protocol.GossipPeer;
import dsim.algorithms.gossip.protocol.GossipSeed;
import dsim.algorithms.gossip.protocol.PeerConfig;
import dsim.algorithms.gossip.protocol.SeedConfig;
import dsim.algorithms.gossip.report.GossipAppearances;
import dsim.algorithms.gossip.report.GossipNarration;
import dsim.algorithms.gossip.report.GossipResult;
import dsim.algorithms.gossip.report.GossipTheory;
import dsim.algorithms.gossip.study.AlphaStudy;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import java.time.Duration;

/// `run: gossip-seed` and `run: gossip-peer`; `run: gossip-lab-seed` and `run: gossip-lab-peer` speak with published
/// programs.
@AlgorithmProvider.Names({"gossip-seed", "gossip-peer", "gossip-lab-seed", "gossip-lab-peer", "gossip-lab-census"})
public final class Gossip implements AlgorithmProvider {

    private static final Transport<GossipMessage> DATAGRAMS = RecordTransport.datagram(GossipMessage.class);
    private static final Transport<GossipMessage> STREAMS = RecordTransport.stream(GossipMessage.class);

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(seed(), peer(), CourseNodes.seed(), CourseNodes.peer(), CourseNodes.census());
    }

    @Override
    public ImmutableList<Study<?>> studies() {
        return ImmutableList.of(AlphaStudy.study());
    }

    private static Algorithm<?, ?, ?> seed() {
        return AlgorithmDefinition.<SeedConfig, GossipMessage, GossipSeed.Timer>named(
                        "gossip-seed",
                        SeedConfig.class,
                        GossipMessage.class,
                        (group, context) -> new GossipSeed(group.config(), context))
                .summary("a seed of the gossip network: registers peers, returns peer lists, removes dead peers")
                // A seed keeps its list in memory only.
                .tolerates((_, _) -> Tolerance.ALL.withDownAtOnce(0, Duration.ZERO))
                .transport(config -> transport(config.transport()))
                .server()
                .appearances(GossipAppearances::new)
                .narrator(GossipNarration.SENTENCES)
                .localResult(GossipResult::new)
                .build();
    }

    private static Algorithm<?, ?, ?> peer() {
        return AlgorithmDefinition.<PeerConfig, GossipMessage, GossipPeer.Timer>named(
                        "gossip-peer",
                        PeerConfig.class,
                        GossipMessage.class,
                        (group, context) -> new GossipPeer(group.config(), context))
                .summary("a peer of the gossip network: joins, spreads messages, detects dead neighbours")
                .tolerates((config, _) -> config.detection().tolerance())
                .assumes("reports to the seeds arrive: they are not repeated")
                .assumes("live neighbours can reach each other: one that does not answer in time is declared dead")
                .assumes("seeds do not restart while peers join: they forget the earlier ones")
                .example("nodes: {seed: {run: gossip-seed, count: 3}, p: {run: gossip-peer, count: 7}}")
                .transport(config -> transport(config.transport()))
                .action("say", "makes a peer originate one more message", new GossipMessage.Say())
                .include(GossipMetrics.ofNetworks(PeerConfig.class, PeerConfig::detection, PeerConfig::workload))
                .include(GossipMetrics.ofLinks())
                .localResult(GossipResult::new)
                .rejoinsWithoutState()
                .revision(2, "with misses: 1, a neighbour that answers before the next request is alive")
                .revision(3, "the list of a crashed seed does not count", "seeds.wrong-degrees", "gossip.false-deaths")
                .revision(4, "times of detection are exact", "gossip.detection")
                .revision(
                        5,
                        "a seed need not remove a dead peer that it no longer lists",
                        "dead-reported",
                        "no-unreported-deaths")
                .revision(6, "the check is vacuous if no message was planned", "everyone-heard")
                .observedTheory(GossipTheory::of)
                .narrator(GossipNarration.SENTENCES)
                .build();
    }

    private static Transport<GossipMessage> transport(Transport.Kind kind) {
        return kind == Transport.Kind.STREAM ? STREAMS : DATAGRAMS;
    }
}
