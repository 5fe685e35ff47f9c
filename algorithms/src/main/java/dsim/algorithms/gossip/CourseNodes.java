package dsim.algorithms.gossip;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition.Command;
import dsim.algorithm.Sentences;
import dsim.algorithm.Tolerance;
import dsim.algorithms.gossip.live.LivePeers;
import dsim.algorithms.gossip.live.LiveSeed;
import dsim.algorithms.gossip.protocol.lab.Census;
import dsim.algorithms.gossip.protocol.lab.LabPeer;
import dsim.algorithms.gossip.protocol.lab.LabSeed;
import dsim.algorithms.gossip.report.GossipAppearances;
import dsim.algorithms.gossip.report.GossipResult;
import dsim.algorithms.gossip.report.JoinAppearances;
import dsim.algorithms.gossip.report.LabNarration;
import dsim.algorithms.gossip.report.PeerSleep;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.LabCodec;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Say;
import dsim.codec.Deadlines;
import java.time.Duration;

/// `run: gossip-lab-seed`, `gossip-lab-peer` and `gossip-lab-census`; `live gossip-seed` and `live gossip-peer`.
final class CourseNodes {

    /// Programs that do not notice a closed connection are busy until it is reset.
    private static final Duration LINGER = Duration.ofSeconds(5);

    private static final String JSON_CORRECTION = "JSON is read and escaped as RFC 8259 says";

    private static final String LIST_CORRECTION = "a sentence that contains an address is no list of peers";

    private static final String PORT_CORRECTION = "simulated peers with a port or a host are known by one address";

    private CourseNodes() {}

    static Algorithm<?, ?, ?> seed() {
        return AlgorithmDefinition.named("gossip-lab-seed", LabSeed.Config.class, LabMessage.class, LabSeed::new)
                .summary("a gossip seed for peers of published programs")
                // A seed keeps its list in memory only.
                .tolerates((_, _) -> Tolerance.ALL.withDownAtOnce(0, Duration.ZERO))
                .localResult(GossipResult::new)
                .revision(2, JSON_CORRECTION)
                .revision(3, PORT_CORRECTION)
                .revision(4, "a peer is not left waiting after an UPDATE, or for votes that never come")
                .transport(config -> self -> new LabCodec(config.dialect(), self, config.lowersDegrees()))
                .deadlines(_ -> Deadlines.DEFAULT.withLinger(LINGER))
                .server()
                .appearances(GossipAppearances::new)
                .narrator(LabNarration.SENTENCES)
                .command(
                        Command.LIVE,
                        "gossip-seed",
                        "runs a seed of a gossip network, also for published programs",
                        mode -> mode.scenario(_ -> "nodes: {seed: {run: gossip-lab-seed}}")
                                .byDefault("lowers-degrees", "true")
                                .servingIpv4Peers()
                                .observer(request ->
                                        new LiveSeed(request.config().seeds().orElse(ImmutableList.of()))))
                .build();
    }

    /// The description of a node that asks for degrees.
    static Algorithm<?, ?, ?> census() {
        return AlgorithmDefinition.named("gossip-lab-census", Census.Config.class, LabMessage.class, Census::new)
                .narrator(new Sentences()) // the report lists the answers
                .summary("asks the seeds of a gossip network for the degrees of its peers")
                .revision(2, JSON_CORRECTION)
                .revision(3, LIST_CORRECTION)
                .example("nodes: {seed: {run: gossip-lab-seed, count: 3}, census: {run: gossip-lab-census}}")
                .transport(_ -> self -> new LabCodec(Dialect.DEGREES, self))
                .deadlines(_ -> Deadlines.DEFAULT.withLinger(LINGER))
                .build();
    }

    static Algorithm<?, ?, ?> peer() {
        return AlgorithmDefinition.named("gossip-lab-peer", LabPeer.Config.class, LabMessage.class, LabPeer::new)
                .summary("a gossip peer for networks of published programs")
                .tolerates((config, _) -> config.detection().tolerance())
                .localResult(GossipResult::new)
                .revision(2, JSON_CORRECTION)
                .revision(3, "a neighbour that answers before the next request is alive")
                .revision(4, LIST_CORRECTION)
                .revision(5, PORT_CORRECTION)
                .revision(
                        6,
                        "a peer that has restarted can crash again, and times of detection are exact",
                        "dead-reported",
                        "no-unreported-deaths",
                        "gossip.detection",
                        "gossip.false-deaths")
                .revision(
                        7,
                        "a peer that has restarted can be falsely declared dead",
                        "no-false-deaths",
                        "dead-reported",
                        "no-unreported-deaths",
                        "gossip.detection",
                        "gossip.false-deaths")
                .revision(
                        8,
                        "a seed need not remove a dead peer that it no longer lists",
                        "dead-reported",
                        "no-unreported-deaths")
                .revision(9, "a neighbour that has never answered is dead if connections to it hang")
                .revision(10, "the check is vacuous if no message was planned", "everyone-heard")
                .revision(11, "in a dialect without requests for links, a link counts if one peer uses it", "overlay")
                .assumes("seeds do not restart while peers join: they forget the earlier ones")
                .example("nodes: {seed: {run: gossip-lab-seed, count: 3}, p: {run: gossip-lab-peer, count: 7}}")
                .transport(config -> self -> new LabCodec(config.dialect(), self))
                .deadlines(_ -> Deadlines.DEFAULT.withLinger(LINGER))
                .action("say", "makes a peer originate one more message", new Say(new Form(Dialect.HANDOUT, "")))
                .include(GossipMetrics.ofNetworks(
                        LabPeer.Config.class, LabPeer.Config::detection, LabPeer.Config::workload))
                .localWarning(group -> new PeerSleep(group.config().detection()))
                .appearances(JoinAppearances::new)
                .narrator(LabNarration.SENTENCES)
                .live(
                        "gossip-peer",
                        "runs peers of a gossip network, also among published programs",
                        mode -> mode.options(LivePeers.Options.class)
                                .scenario(LivePeers.Options::scenario)
                                .announcingAddress()
                                .ipv4Only()
                                .observer(request -> new LivePeers(request.config())))
                .build();
    }
}
