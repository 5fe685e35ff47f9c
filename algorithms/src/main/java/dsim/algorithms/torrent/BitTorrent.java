package dsim.algorithms.torrent;

import static dsim.algorithm.MetricDefinition.Unit.COUNT;
import static dsim.algorithm.MetricDefinition.Unit.SECONDS;
import static dsim.fault.FaultKind.CLOCK;
import static dsim.fault.FaultKind.CUT;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.LOSS;
import static dsim.fault.FaultKind.PARTITION;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.REORDER;
import static dsim.fault.FaultKind.SLOW;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Appearance;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.algorithm.Study;
import dsim.algorithm.Tolerance;
import dsim.algorithm.Tool;
import dsim.algorithm.advice.ServerLog;
import dsim.algorithms.lab.Tally;
import dsim.algorithms.torrent.history.Distribution;
import dsim.algorithms.torrent.history.Downloads;
import dsim.algorithms.torrent.history.LowerBound;
import dsim.algorithms.torrent.history.NoPieceLost;
import dsim.algorithms.torrent.history.SwarmTheory;
import dsim.algorithms.torrent.live.TorrentClient;
import dsim.algorithms.torrent.live.TorrentMake;
import dsim.algorithms.torrent.protocol.FileTransfer;
import dsim.algorithms.torrent.protocol.MemoryStorage;
import dsim.algorithms.torrent.protocol.SwarmConfig;
import dsim.algorithms.torrent.protocol.SwarmPeer;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.algorithms.torrent.protocol.Tracker;
import dsim.algorithms.torrent.protocol.TrackerConfig;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.report.DistributionNarration;
import dsim.algorithms.torrent.report.DistributionTable;
import dsim.algorithms.torrent.report.DownloadResult;
import dsim.algorithms.torrent.report.RaceChart;
import dsim.algorithms.torrent.report.Speedup;
import dsim.algorithms.torrent.report.ThroughputTable;
import dsim.algorithms.torrent.report.TransferAppearances;
import dsim.algorithms.torrent.report.UploadLimits;
import dsim.algorithms.torrent.study.DistributionStudy;
import dsim.algorithms.torrent.wire.FileTransport;
import dsim.algorithms.torrent.wire.TorrentTransport;
import dsim.check.Metric;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// `run: torrent-tracker`, `run: torrent-peer`, `run: file-transfer`, and the client of real torrents.
@AlgorithmProvider.Names({"torrent-tracker", "torrent-peer", "file-transfer", "torrent-client"})
public final class BitTorrent implements AlgorithmProvider {

    private static final TorrentTransport TRANSPORT = new TorrentTransport();
    private static final Aggregate<Downloads> DOWNLOADS = new Aggregate<>(Downloads::new);

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(tracker(), peer(), fileTransfer(), TorrentClient.algorithm());
    }

    @Override
    public ImmutableList<Study<?>> studies() {
        return ImmutableList.of(DistributionStudy.study());
    }

    @Override
    public ImmutableList<Tool<?>> tools() {
        return ImmutableList.of(TorrentMake.tool());
    }

    private static Algorithm<?, ?, ?> tracker() {
        return AlgorithmDefinition.named("torrent-tracker", TrackerConfig.class, TorrentMessage.class, Tracker::new)
                .summary("BitTorrent tracker: gives peers the addresses of others")
                .transport(_ -> TRANSPORT)
                .server()
                .narrator(() -> BitTorrent::refusal)
                .appearances(run -> event ->
                        event.kind() == TraceEvent.Kind.START && run.nodes().contains(event.node())
                                ? ImmutableMap.of(event.node(), Appearance.of("tracker"))
                                : ImmutableMap.of())
                // libtorrent announces every 5 minutes, whatever interval it is given
                .serve(
                        "tracker",
                        "runs a BitTorrent tracker",
                        mode -> mode.port(_ -> 6969)
                                .byDefault("keep-for", "15min")
                                .observer(_ -> new ServerLog<>(
                                        TraceEvent.Kind.DELIVER, TrackerMessage.class, BitTorrent::requestInWords)))
                .localResult(() -> new Tally().countsSent(TrackerMessage.Peers.class, "sent its list", "time"))
                .build();
    }

    private static Optional<String> refusal(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof AnnounceFailure failure
                ? Optional.of(event.node().host() + " refuses " + event.peer().host() + ": " + failure.reason())
                : Optional.empty();
    }

    private static Algorithm<?, ?, ?> peer() {
        return AlgorithmDefinition.<SwarmConfig, TorrentMessage, SwarmPeer.Timer>named(
                        "torrent-peer",
                        SwarmConfig.class,
                        TorrentMessage.class,
                        (group, context) -> new SwarmPeer(
                                group.config().peer(), group.config().content().torrent(), context))
                .summary("BitTorrent peer: downloads a file from other peers and uploads to them")
                .example("nodes: {tracker: {run: torrent-tracker}, seed: {run: torrent-peer, params: {seed: true}},"
                        + " p: {run: torrent-peer, count: 10}}")
                .transport(_ -> TRANSPORT)
                .storage(config -> new MemoryStorage(config.content().torrent(), config.seed()))
                .assumes("a seed stays until every piece has spread")
                .localResult(DownloadResult::new)
                .revision(2, "a peer that restarts with all pieces has the file", "peers-complete")
                .appearances(TransferAppearances::ofSwarmWithDecisions)
                .include(peer -> measured(peer, "peers", SwarmConfig.class, Distribution::ofSwarm))
                .report("upload-limits", UploadLimits::new)
                .metric(DOWNLOADS.metric(
                        "swarm.downloading",
                        COUNT,
                        "mean number of downloading peers, in the second half of the arrivals",
                        Downloads::downloading))
                .metric(DOWNLOADS.metric(
                        "swarm.seeding",
                        COUNT,
                        "mean number of peers that stay with the complete file, in the same time",
                        Downloads::seeding))
                .check(
                        "no-piece-lost",
                        "every piece is stored by a peer that is present."
                                + " The check is vacuous until a peer with the file has joined",
                        run -> new NoPieceLost(Distribution.ofSwarm(run.groups())),
                        Trait.INVARIANT)
                .observedTheory((run, shared) -> SwarmTheory.ofSwarm(run, shared.of(DOWNLOADS)))
                .build();
    }

    private static Algorithm<?, ?, ?> fileTransfer() {
        // The groups must share one transport, or the simulator encodes every byte of the file.
        Map<Integer, FileTransport> byPieceLength = new ConcurrentHashMap<>();
        return AlgorithmDefinition.named(
                        "file-transfer", FileTransfer.Config.class, TorrentMessage.class, FileTransfer::new)
                .summary("client-server: every client downloads a file from one server")
                .tolerates((_, _) -> Tolerance.of(PAUSE, CUT, PARTITION, LOSS, SLOW, DUPLICATE, REORDER, CLOCK))
                .example("nodes: {server: {run: file-transfer}, client: {run: file-transfer, count: 10}}")
                .transport(config ->
                        byPieceLength.computeIfAbsent(config.content().torrent().pieceLength(), FileTransport::new))
                .localResult(DownloadResult::new)
                .revision(2, "encoded requests need no handshake")
                .storage(config -> new MemoryStorage(config.content().torrent(), false))
                .assumes("the server does not crash: clients do not connect again")
                .appearances(run -> TransferAppearances.ofServer(run.nodes()))
                .include(transfer -> measured(transfer, "clients", FileTransfer.Config.class, Distribution::ofServer))
                .report("throughput", ThroughputTable::new)
                .observedTheory((run, shared) -> SwarmTheory.ofServer(run, shared.of(DOWNLOADS)))
                .build();
    }

    /// The checks and metrics of file distribution, for peers and servers.
    ///
    /// @param nodes names the nodes that need the file
    private static <C extends Record, T> void measured(
            AlgorithmDefinition.Builder<C, TorrentMessage, T> algorithm,
            String nodes,
            Class<C> config,
            Function<List<NodeGroup<C>>, Distribution> distribution) {
        algorithm
                .check(
                        nodes + "-complete",
                        "all " + nodes + " have received the file. The check is vacuous if no node needs the file",
                        run -> distribution.apply(run.groups()).isComplete())
                .check(
                        "running-" + nodes + "-complete",
                        "the file has reached at least one of the " + nodes
                                + ", and all that have not crashed. The check is vacuous if no node needs the file",
                        run -> distribution.apply(run.groups()).isCompleteWhereRunning())
                .check(
                        nodes + "-within-bandwidth",
                        "none of the " + nodes
                                + " has the file earlier than the bandwidths allow."
                                + " The check is vacuous if no download has finished",
                        run -> new LowerBound(distribution.apply(run.groups())),
                        Trait.INVARIANT,
                        Trait.NEEDS_NETWORK)
                .metric(new MetricDefinition(
                        "distribution.time",
                        "time until the last finished download; nodes that lack the file do not count. Each group has a part",
                        SECONDS,
                        BitTorrent::distributionTime))
                .metric(DOWNLOADS.metric(
                        "download.time",
                        SECONDS,
                        "time from joining to the last piece; the value is the mean",
                        Downloads::downloadTime))
                .metric(DOWNLOADS.metric(
                        "download.slowdown",
                        COUNT,
                        "mean download time of nodes that upload nothing, divided by that of the others",
                        Downloads::slowdown))
                .metric(DOWNLOADS.metric(
                        "downloads.completed", COUNT, "nodes that have received the file", Downloads::completed))
                .revision(
                        3,
                        "a restart does not reset the time of a download",
                        "distribution.time",
                        "download.time",
                        "download.slowdown",
                        "downloads.completed",
                        "swarm.downloading",
                        "swarm.seeding")
                .narrator(DistributionNarration::new)
                .report("race", _ -> new RaceChart())
                .reportOfAggregates("speedup", run -> new Speedup(run, run.of(DOWNLOADS)))
                .reportOfAggregates(
                        nodes,
                        run -> new DistributionTable(
                                nodes,
                                distribution.apply(run.groups(config)),
                                run.of(DOWNLOADS),
                                Speedup.appliesTo(run)));
    }

    private static Metric distributionTime(SharedAggregates run) {
        List<Distribution.Party> parties = new ArrayList<>();
        for (NodeGroup<FileTransfer.Config> group : run.groups(FileTransfer.Config.class)) {
            parties.addAll(Distribution.ofServer(List.of(group)).parties());
        }
        for (NodeGroup<SwarmConfig> group : run.groups(SwarmConfig.class)) {
            parties.addAll(Distribution.ofSwarm(List.of(group)).parties());
        }
        Downloads downloads = run.of(DOWNLOADS);
        return Metric.of(() -> downloads.distributionTime(parties));
    }

    private static String requestInWords(TrackerMessage request) {
        if (request instanceof TrackerMessage.Announce announce) {
            return (announce.event() == TrackerMessage.Announce.Event.STOPPED ? "withdraws" : "announces")
                    + " a peer at port " + announce.port() + " that lacks " + Numbers.counted(announce.left(), "byte");
        }
        return request instanceof TrackerMessage.Scrape ? "asks for the sizes of swarms" : "sends an invalid request";
    }
}
