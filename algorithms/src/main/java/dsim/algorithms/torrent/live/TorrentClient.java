package dsim.algorithms.torrent.live;

import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveMode;
import dsim.algorithms.torrent.protocol.MemoryStorage;
import dsim.algorithms.torrent.protocol.SwarmPeer;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.algorithms.torrent.report.DownloadResult;
import dsim.algorithms.torrent.report.TransferAppearances;
import dsim.algorithms.torrent.wire.TorrentTransport;
import dsim.codec.Deadlines;
import java.time.Duration;

/// `run: torrent-client`.
public final class TorrentClient {

    /// Other clients are silent for up to 2 minutes.
    private static final Deadlines DEADLINES = Deadlines.DEFAULT.withIdle(Duration.ofMinutes(3));

    private TorrentClient() {}

    public static Algorithm<?, ?, ?> algorithm() {
        return AlgorithmDefinition.<ClientConfig, TorrentMessage, SwarmPeer.Timer>named(
                        "torrent-client",
                        ClientConfig.class,
                        TorrentMessage.class,
                        (group, context) -> new SwarmPeer(
                                group.config().peer(),
                                group.config().torrent().torrent(),
                                group.config().tiers(),
                                group.config().keepsLists(),
                                context))
                .summary("BitTorrent peer that exchanges files on disk with other clients")
                .example("nodes: {tracker: {run: torrent-tracker}, p: {run: torrent-client, count: 2}}")
                .localResult(DownloadResult::new)
                .revision(2, "a download replaces dead peers from the tracker's list, and calls lost peers again")
                .storage(config -> new MemoryStorage(config.torrent().torrent(), false))
                .transport(config -> new TorrentTransport(config.torrent().tracker(), true))
                .deadlines(_ -> DEADLINES)
                .narrator(TransferNarration::new)
                .appearances(run -> TransferAppearances.ofSwarm(run.nodes()))
                .live(
                        "torrent-fetch",
                        "downloads the files of a torrent from BitTorrent clients",
                        mode -> amongClients(mode)
                                .options(TorrentOptions.Fetch.class)
                                .byDefault("stay", "0s")
                                .scenario(TorrentOptions.Fetch::scenario)
                                .storage(TorrentOptions.Fetch::storage)
                                .observer(request -> new TransferReport(
                                        request.config().torrent(),
                                        request.options().trackers().note(),
                                        request.options().place())))
                .live(
                        "torrent-seed",
                        "uploads the files of a torrent to BitTorrent clients",
                        mode -> amongClients(mode)
                                .options(TorrentOptions.Seed.class)
                                .scenario(TorrentOptions.Seed::scenario)
                                .storage(TorrentOptions.Seed::storage)
                                .observer(request -> new TransferReport(
                                        request.config().torrent(),
                                        request.options().trackers().note(),
                                        request.options().place())))
                .build();
    }

    /// Some clients serve their requests only twice a second, and some hang up at a second bitfield.
    private static <O extends Record> LiveMode.Builder<ClientConfig, TorrentMessage, O> amongClients(
            LiveMode.Builder<ClientConfig, TorrentMessage, O> mode) {
        return mode.byDefault("pipeline", "128").byDefault("have-to", "all");
    }
}
